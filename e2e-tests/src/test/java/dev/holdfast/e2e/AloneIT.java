package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with one voter: what it survives, what works in it, and how it grows to three. */
@Tag("release")
@NeedsMachines
@NullMarked
class AloneIT {

    private static final int CUTS = 20;
    private static final String GROW = "holdfast cluster grow";

    private LabHosts hosts;
    private LabMachines lab;

    @BeforeEach
    void installHosts() throws IOException {
        hosts = new LabHosts();
        lab = hosts.lab();
        hosts.install();
    }

    @AfterEach
    void removeHosts() throws IOException {
        hosts.close();
    }

    private CountingGuest createAlone() {
        lab.run("a", "holdfast create clinic --alone");
        CountingGuest counter = new CountingGuest(lab);
        lab.write("a", "counter.yaml", lab.run("client", "cat counter.yaml"));
        lab.run("a", "holdfast guest add counter.yaml");
        counter.awaitAnswer();
        return counter;
    }

    @Test
    void theOnlyBrokerLosesNothingThatItAcknowledgedWhenThePowerIsCut() {
        CountingGuest counter = createAlone();
        Random random = new Random(1);
        for (int cut = 0; cut < CUTS; cut++) {
            LabProcess changes = lab.start("a", """
                    for n in $(seq 1000); do holdfast guest set counter stopGrace=10s --why change-%d-$n- > /dev/null &&
                      holdfast guest set counter stopGrace=11s > /dev/null && echo change-%1$d-$n-; done""".formatted(cut));
            changes.awaitOutput("change-\\d+-2-");
            Waiting.pause(Duration.ofMillis(random.nextInt(2_000)));
            counter.longestWait(() -> hosts.cutAt("change", "a", changes));
            List<String> acknowledged = changes.output()
                    .lines()
                    .filter(line -> line.startsWith("change-"))
                    .toList();
            assertThat(lab.start("a", "holdfast events --guest counter -o json | grep -o 'change-[0-9-]*' | sort -u")
                            .await(0))
                    .contains(acknowledged);
        }
        hosts.assertAudited("a");
    }

    @Test
    void guestsSnapshotsBackupsAlertsAndTheConsoleWork() throws IOException {
        CountingGuest counter = createAlone();
        assertThat(lab.run("a", "holdfast status")).contains("Nothing can fail over");

        String process = lab.run("a", "pgrep -f 'counter.py [s]erve'");
        lab.run("a", "kill -9 $(pgrep -f 'dev.holdfast.node.[N]odeMain'); sleep 25");
        hosts.awaitStatus("a", "All is well");
        lab.run("a", "systemctl reload holdfast@a && holdfast disarm --for 1m && holdfast arm");
        assertThat(lab.run("a", "pgrep -f 'counter.py [s]erve'")).isEqualTo(process);
        counter.longestWait(() -> lab.run("a", "pkill -9 -f 'counter.py [s]erve'"));

        lab.run("a", "holdfast guest snapshot counter one && sleep 1 && holdfast guest rollback counter one --yes");
        lab.run("a", "until holdfast replicas | grep before-rollback; do sleep 1; done");
        assertBackupsHoldTheLastWrites();
        assertAlertArrives();
        lab.run(
                "a",
                "systemctl enable --now holdfast-console && " + LabMachines.CURL
                        + "-L -o /dev/null http://127.0.0.1:19100/");
        hosts.assertAudited("a");
    }

    private void assertBackupsHoldTheLastWrites() throws IOException {
        lab.on(LabVault.MACHINE);
        LabVault vault = new LabVault(lab);
        vault.install();
        vault.tell("a");
        lab.run("a", "holdfast guest set counter backup.to=vault backup.every=1m && holdfast backup now counter");
        lab.run("a", """
                set -e; holdfast guest stop counter; until holdfast status | grep -E '^counter +stopped'; do sleep 1; done
                count() { holdfast backup list counter -o tsv | wc -l; }
                before=$(count); until [ "$(count)" -gt "$before" ]; do sleep 3; done
                holdfast backup get counter count --to restored
                cmp restored /var/lib/holdfast/a/volumes/counter/live/count
                holdfast guest start counter""");
    }

    private void assertAlertArrives() {
        lab.write("client", "hook.py", """
                import http.server
                class Hook(http.server.BaseHTTPRequestHandler):
                    def do_POST(self):
                        with open("alerts", "ab") as alerts:
                            alerts.write(self.rfile.read(int(self.headers["Content-Length"])))
                        self.send_response(204)
                        self.end_headers()
                http.server.HTTPServer(("", 8000), Hook).serve_forever()
                """);
        lab.run("client", "touch alerts; systemd-run --same-dir python3 hook.py");
        lab.write("a", "alerts.yaml", "webhook: {url: 'http://10.77.0.9:8000/'}");
        lab.run("a", "holdfast alerts set alerts.yaml && holdfast guest set counter 'command=[/bin/false]'");
        lab.run("a", "pkill -9 -f 'counter.py [s]erve'");
        lab.run("client", "until grep counter alerts; do sleep 1; done");
    }

    @Test
    void itGrowsToThreeWithAPowerCutAtEachStep() {
        CountingGuest counter = createAlone();
        lab.pair("a", "holdfast invite", "", "b");

        counter.longestWait(() -> {
            LabProcess invite = lab.start("a", "holdfast invite");
            lab.start("c", invite.awaitOutput(LabMachines.JOIN));
            hosts.cutAt("grows to three voters", "a", invite);
            hosts.cutAt("disarming the cluster", "a", lab.start("a", GROW));
            hosts.cutAt("the voters are a, b, c", "a", lab.start("a", GROW));
            LabProcess copying = hosts.cutAt("until each voter holds the log", "b", lab.start("a", GROW));
            lab.run("c", "until [ -e /var/lib/holdfast/c/kafka/meta.properties ]; do sleep 0.2; done");
            hosts.cutAt("until each voter holds the log", "c", copying);
            hosts.cutAt("arming the cluster", "a", copying);
            lab.run("a", GROW);
        });

        hosts.awaitStatus("a", "All is well.*3 nodes are live");
        String node = counter.awaitAnswer();
        lab.run(node, "until holdfast replicate now counter; do sleep 2; done");
        System.out.printf("FIGURE failover after %.1f s%n", counter.failoverFrom(node, () -> hosts.cutPower(node)));
        hosts.assertAudited(counter.awaitAnswer());
    }
}
