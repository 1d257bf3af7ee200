package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The steps of docs/fencing.md#the-watchdog-device on a cluster that was installed from the package.
 * Node a has a simulated device. A real one is too slow
 * for a whole node here: the guard's WatchdogDeviceIT has it in an emulated machine.
 */
@Tag("release")
@NeedsMachines
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WatchdogNodeIT {

    private static final String HOLDFAST = "HOLDFAST_DATA=$HOME/cluster holdfast ";
    private static final String STATE = "cat /sys/class/watchdog/watchdog0/state";
    private static final String EVIDENCE = "/var/tmp/evidence";
    private static final String UPTIME = "cut -d ' ' -f 1 /proc/uptime";
    private static final int PULLS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private LabMachines machines;
    private CountingGuest guest;

    @BeforeAll
    void startCluster() {
        machines = new LabMachines("a", "b", "c", "client");
        machines.install(LabMachines.PACKAGE, "a", "b", "c", "client");
        machines.initCluster("client", "--profile default");
        guest = new CountingGuest(machines);
        machines.copy(Path.of("src/test/resources/watchdog.py"), "a", "/usr/local/lib/watchdog.py");
        machines.write("a", "/etc/systemd/system/device.service", """
                [Unit]
                Before=holdfast@a.service
                [Service]
                Type=notify
                Environment=container=holdfast
                ExecStart=/usr/bin/python3 /usr/local/lib/watchdog.py
                [Install]
                WantedBy=multi-user.target
                """);
        machines.run("a", "echo 1 > expiries && systemctl enable --now device");
        machines.run(
                "a",
                "echo 'watchdog: /dev/watchdog0' >> /var/lib/holdfast/a/node.yaml && systemctl restart holdfast@a");
        String witnessed = "command: [/bin/sh, /usr/share/doc/holdfast/examples/witnessed-guest.sh, " + EVIDENCE + ", ";
        machines.write(
                "client",
                "counter.yaml",
                machines.run("client", "cat counter.yaml").replace("command: [", witnessed));
        machines.run("client", HOLDFAST + "guest add counter.yaml");
        awaitText("status", "All is well");
    }

    @AfterAll
    void removeMachines() {
        machines.close();
    }

    @Test
    @Order(1)
    void aNodeNamesItsDeviceAndStopsItWhenItStopsInOrder() {
        awaitText("status", "Simulated timer");
        awaitText("doctor", "Simulated timer is not tested");
        assertThat(machines.run("a", STATE).strip()).isEqualTo("active");

        assertThat(machines.run("a", "systemctl stop holdfast@a && " + STATE).strip())
                .isEqualTo("inactive");

        machines.run("a", "systemctl start holdfast@a && test ! -e reset");
        awaitText("status", "All is well");
    }

    @Test
    @Order(2)
    void aDeviceThatResetsInTimePassesAfterTheGuestHasLeft() {
        moveGuestToA();

        guest.longestWait(() -> assertThat(test(ExitCode.OK)).contains("watchdog of a: passed"));

        assertThat(guest.awaitAnswer()).isNotEqualTo("a");
        awaitText("doctor --all", "Simulated timer is tested");
        awaitText("status", "All is well");
    }

    @Test
    @Order(3)
    void withProfileRapidItsGuestStartsElsewhereOnlyAfterTheDevicesTime() {
        machines.run("client", HOLDFAST + "settings set --profile rapid");
        machines.run("a", "systemctl restart holdfast@a");
        try {
            for (int pull = 0; pull < PULLS; pull++) {
                awaitText("status", "All is well");
                moveGuestToA();
                awaitText("status", "All is well");

                double took = secondsUntilStartedAfterPull();

                System.out.printf("measured: with a watchdog device, started %.2f s after the pull%n", took);
                assertThat(took).isGreaterThan(Timing.RAPID.silenceUntilFenced().toSeconds() + 2);
                machines.on("a");
            }
            awaitText("status", "All is well");
        } finally {
            machines.run("client", HOLDFAST + "settings set --profile default");
        }
        machines.run("a", "systemctl restart holdfast@a");
        awaitText("status", "All is well");
    }

    @Test
    @Order(4)
    void aDeviceThatResetsAtItsSecondExpiryIsRefused() {
        machines.run("a", "echo 2 > expiries.new && mv expiries.new expiries");

        assertThat(test(ExitCode.FAILED)).contains("watchdog of a: refused");

        awaitText("doctor", "Simulated timer is refused");
        machines.run("client", HOLDFAST + "replay");
    }

    private void moveGuestToA() {
        if (!guest.awaitAnswer().equals("a")) {
            machines.run("client", HOLDFAST + "guest switchover " + CountingGuest.NAME + " --to a");
        }
    }

    /** The machines share their clock. */
    private double secondsUntilStartedAfterPull() {
        String pulledAt = machines.run("a", "ip link set eth0 down; ip link set eth1 down; " + UPTIME);
        machines.off("a");
        String next = guest.awaitAnswerOfAnyBut("a");
        String startedAt =
                machines.run(next, "grep ' start ' " + EVIDENCE + "/counter.log | tail -n 1 | cut -d ' ' -f 1");
        return Long.parseLong(startedAt.strip()) / 1e9 - Double.parseDouble(pulledAt.strip());
    }

    private String test(int exitCode) {
        LabProcess test = machines.start("client", HOLDFAST + "watchdog test a --within 5m");
        assertThat(Waiting.until(() -> machines.succeeds("a", "rm reset"), PATIENCE, LOOK))
                .as("a is reset")
                .isTrue();
        machines.off("a");
        machines.on("a");
        return test.await(exitCode);
    }

    private void awaitText(String command, String text) {
        assertThat(Waiting.until(
                        () -> machines.run("client", HOLDFAST + command + "; true")
                                .replaceAll("\\s+", " ")
                                .contains(text),
                        PATIENCE,
                        LOOK))
                .as("%s says: %s", command, text)
                .isTrue();
    }
}
