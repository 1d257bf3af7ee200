package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The package's console under systemd. */
@NullMarked
@Tag("release")
@NeedsMachines
class ConsoleRightsIT {
    private static final String UNIT = "holdfast-console";
    private static final String PID = "$(systemctl show -P MainPID holdfast-console)";
    private static final String COPIES = "/proc/" + PID + "/root/run/holdfast-console/files";
    private static final String SECRETS = "/var/lib/holdfast/security";
    private static final String DROP_INS = "/etc/systemd/system/holdfast-console.service.d";
    private static final String PAGE = LabMachines.CURL + "-kL https://127.0.0.1/";
    private static final String SELF_SIGNED = "--listen 0.0.0.0:443 --self-signed";

    private final LabMachines lab = new LabMachines("a");

    @BeforeEach
    void install() {
        // The index of man pages takes longer than all the rest.
        run("rm -f /var/lib/man-db/auto-update");
        lab.install(LabMachines.PACKAGE, "a");
    }

    @AfterEach
    void removeMachines() {
        lab.start("a", "journalctl -u holdfast-console -o cat -n 40").exitCode();
        lab.close();
    }

    @Test
    void itServesAndFollowsItsFilesButCannotReadTheKeys() {
        initWithoutNodes();
        newCertificate("first");
        // Others may pass through this folder as soon as a guest has a user.
        run("chmod 711 /var/lib/holdfast");
        dropIn("ExecStartPre=/bin/sh -c 'cat %s/authority.key > $STATE_DIRECTORY/read 2>&1; true'".formatted(SECRETS));

        assertThat(serve("--listen 0.0.0.0:443 --certificate /root/tls.crt --key /root/tls.key"))
                .isEqualTo(UNIT);

        assertThat(run("cat /var/lib/holdfast-console/read")).contains("Permission denied");
        assertThat(run("grep -E 'Cap(Prm|Eff)' /proc/" + PID + "/status").lines())
                .as("only CAP_NET_BIND_SERVICE")
                .allMatch(line -> line.endsWith("0000000000000400"));
        assertThat(run("cd " + COPIES + " && find -type f -printf '%f\\n'").lines())
                .containsExactlyInAnyOrder(
                        "cluster.yaml",
                        "authority.pem",
                        "access.json",
                        "auditor.password",
                        "certificate.pem",
                        "key.pem");
        newCertificate("second");
        await("curl -kv https://127.0.0.1/ 2>&1 | grep 'subject: CN *= *second'");
        run("echo renewed > " + SECRETS + "/auditor.password");
        await("grep renewed " + COPIES + "/cluster/security/auditor.password");

        String first = run("echo " + PID).strip();
        run("kill -9 $(ps -o pid= --ppid " + PID + ")");
        await("[ " + PID + " != " + first + " ]");
        run(PAGE);

        run("echo 'sites: [{label: West, cluster: /var/lib/holdfast}]' > sites.yaml");
        assertThat(serve(SELF_SIGNED + " --sites /root/sites.yaml")).isEqualTo(UNIT);
        await("ps -u holdfast-console -ww -o args | grep 'SiteMain /run/holdfast-console/files/site-1/cluster.yaml'");
        run("grep renewed " + COPIES + "/site-1/security/auditor.password");
    }

    @Test
    void dropInsThatNeedRootKeepIt() {
        initWithoutNodes();
        dropIn("ReadWritePaths=/var/lib/holdfast\nCapabilityBoundingSet=CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER");
        assertThat(serve(SELF_SIGNED)).isEqualTo("root");
        String certificate = run("cat /var/lib/holdfast-console/self-signed.pem");

        dropIn("");
        assertThat(serve(SELF_SIGNED)).isEqualTo(UNIT);
        assertThat(run("cat /var/lib/holdfast-console/self-signed.pem")).isEqualTo(certificate);

        run("systemctl stop holdfast-console && userdel holdfast-console");
        dropIn("ExecStart=\nExecStart=/usr/bin/holdfast console --state /var/lib/holdfast-console " + SELF_SIGNED);
        lab.install(LabMachines.PACKAGE, "a");
        assertThat(serve("")).isEqualTo("root");
    }

    @Test
    void onAVoterWithoutTheAuditorsPasswordItReadsTheCluster() {
        lab.on("b");
        lab.on("c");
        lab.install(LabMachines.PACKAGE, "b", "c");
        lab.initCluster("b", "--secure");
        String password = lab.run("b", "cat cluster/security/operator.password").strip();

        assertThat(serve(SELF_SIGNED)).isEqualTo(UNIT);

        run("test -f " + COPIES + "/cluster/security/console-auditor.pem");
        String curl = "curl -fks -b jar -c jar -H 'Sec-Fetch-Site: same-origin' https://127.0.0.1";
        String token = run(curl + "/login | grep -oP 'name=\"token\" value=\"\\K[^\"]+'")
                .strip();
        await(curl + "/login -d name=operator -d token=" + token + " -d password=" + password);
        await(curl + "/events | grep -F '/why?decision='");
    }

    private void initWithoutNodes() {
        run("holdfast init --secure --data /var/lib/holdfast"
                + " --address a=10.77.0.11 --address b=10.77.0.12 --address c=10.77.0.13");
    }

    private void newCertificate(String name) {
        run("umask 077; openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=" + name);
    }

    private void dropIn(String settings) {
        run("mkdir -p " + DROP_INS);
        lab.write("a", DROP_INS + "/override.conf", "[Service]\n" + settings + "\n");
    }

    /** Starts the console anew, waits for its page, and returns its user. */
    private String serve(String options) {
        lab.write("a", "/etc/default/holdfast-console", "HOLDFAST_CONSOLE_OPTIONS=\"" + options + "\"\n");
        run("systemctl daemon-reload && systemctl restart holdfast-console");
        assertThat(run(PAGE)).containsIgnoringCase("password");
        return run("ps -o user:32= -p " + PID).strip();
    }

    private void await(String condition) {
        run("for _ in $(seq 240); do { " + condition + "; } && exit; sleep 0.5; done; exit 1");
    }

    private String run(String line) {
        return lab.run("a", line);
    }
}
