package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.host.process.SearchPath;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Debian with the real cloud-init, on the bridge of three machines. The client is its DHCP server and its package mirror. */
@Tag("release")
@NeedsMachines
class CloudImageIT {
    private static final String SSH =
            "ssh -q -i key -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null debian@";
    private static final String LEASED = "10\\.0\\.2\\.1\\d\\d";
    /** Stops the machine for 10 s through the socket that the manual leaves to people. */
    private static final String PAUSE = """
            import glob, socket, time
            monitor = socket.socket(socket.AF_UNIX)
            monitor.connect(glob.glob('/var/lib/holdfast/*/run/vm/web/qmp2')[0])
            for command, wait in ('qmp_capabilities', 1), ('stop', 10), ('cont', 1):
                monitor.sendall(b'{"execute": "%s"}' % command.encode())
                time.sleep(wait)
            """;

    private final LabMachines lab = new LabMachines("a", "b", "c", "client");

    @AfterEach
    void removeMachines() {
        lab.close();
    }

    @Test
    void anImageAndItsCloneGetTheirNetworkAndTakeALogin() throws Exception {
        assumeTrue(SearchPath.here().has("mmdebstrap"), "infra/ci/prepare installs it");
        String images =
                Command.run(0, Path.of(".."), List.of("infra/ci/cloud-image")).strip();
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
        serveTheNetwork(images);
        lab.pair("a", "holdfast create clinic --address 10.77.0.11", "", "b", "c");

        lab.run(
                "a",
                "holdfast guest create web --image %s/debian.qcow2 --ssh-key key.pub --bridge br0 ".formatted(images)
                        + "--memory 768MiB --cpus 1 --size 1GiB --emulated");

        doctorNamesTheHosts();
        String address = awaitAddress("web");
        String original = identity(address);
        assertThat(original).startsWith("web\n");
        assertThat(lab.run("b", "holdfast guest list -o json")).contains("\"agentAddresses\":[\"" + address);
        itsClockIsSetAfterAPause(address);

        lab.run(
                "a",
                "holdfast guest snapshot web golden && holdfast guest clone web golden trial && holdfast guest start trial");

        String other = awaitAddress("trial");
        assertThat(other).isNotEqualTo(address);
        assertThat(identity(other))
                .startsWith("trial\n")
                .doesNotContain(original.lines().toList().getLast());
        assertThat(identity(address)).isEqualTo(original);
        String networkd = " 'systemctl is-active systemd-networkd && cat /etc/machine-id'";
        assertThat(lab.run("client", SSH + other + networkd))
                .as("what would give both the same lease")
                .isEqualTo(lab.run("client", SSH + address + networkd));
        lab.run("c", "holdfast replay");
    }

    private void serveTheNetwork(String images) {
        new LabDatabase(lab).makeBridges();
        lab.run("client", "systemd-run python3 -m http.server -b 10.0.2.9 -d " + images + "/packages 8000");
        lab.run("client", "systemd-run dnsmasq -k -C /dev/null -p 0 -i br0 -l /tmp/leases -F 10.0.2.100,10.0.2.199");
        lab.write("a", "key.pub", lab.run("client", "ssh-keygen -q -t ed25519 -N '' -f key && cat key.pub"));
    }

    /** As its agent names it. */
    private String awaitAddress(String guest) {
        return lab.start(
                        "b",
                        "until holdfast guest list | grep -E '^%s .*10\\.0\\.2\\.1'; do sleep 15; done"
                                .formatted(guest))
                .awaitOutput(LEASED);
    }

    /** Its host name and its ssh host key. */
    private String identity(String address) {
        return lab.run(
                "client",
                "until %s%s 'hostname; cut -d \" \" -f 2 /etc/ssh/ssh_host_ed25519_key.pub'; do sleep 5; done"
                        .formatted(SSH, address));
    }

    private void itsClockIsSetAfterAPause(String address) {
        lab.write("a", "pause.py", PAUSE);
        lab.run("a", "python3 pause.py");
        // The machine prints its time before the client reads its own.
        lab.run(
                "client",
                "until %s%s date +%%s | { read -r its; [ $((EPOCHSECONDS - its)) -lt 4 ]; }; do sleep 2; done"
                        .formatted(SSH, address));
    }

    private void doctorNamesTheHosts() {
        lab.run("b", "ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime");
        lab.run("a", "holdfast guest set web machine.clock=localtime");

        assertThat(lab.run("a", "holdfast doctor; true").replaceAll("\\s+", " "))
                .contains("UTC+09:00 on b", "timedatectl set-timezone", "it has no watchdog device");
    }
}
