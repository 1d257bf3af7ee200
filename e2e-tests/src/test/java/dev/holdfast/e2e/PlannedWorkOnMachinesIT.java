package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.operations.local.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A mirrored database, a cache that avoids it and a web server beside the cache, with the package, systemd and access control.
 * A machine that goes down stops its unit as a shutdown does, and the test then cuts its power.
 */
@Tag("release")
@NeedsMachines
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlannedWorkOnMachinesIT {

    private static final List<String> NODES = LabMachines.VOTERS;
    private static final String HOLDFAST = "HOLDFAST_DATA=$HOME/cluster holdfast ";
    private static final String UPS = "rack@" + LabMachines.address("client");
    private static final String GUESTS = "pgrep -af '[q]emu-system-x86|[h]ttp.server'; true";

    private LabMachines lab;
    private LabDatabase database;

    @BeforeAll
    void startCluster() throws Exception {
        lab = new LabMachines("a", "b", "c", "client");
        lab.install(LabMachines.PACKAGE, "a", "b", "c", "client");
        database = new LabDatabase(lab);
        database.makeBridges();
        startUps();
        startBus("a");
        lab.initCluster("client", "--secure");
        NODES.forEach(node -> lab.write(node, "/var/lib/holdfast/" + node + "/host.yaml", """
                poweroff: systemd-run sh -c 'systemctl stop holdfast@%s; touch /run/down'
                reboot: systemd-run sh -c 'systemctl stop holdfast@%<s; touch /run/down'
                run: ["echo parent ${PPID}."]
                ups: %s
                """.formatted(node, UPS)));
        database.add();
        add("cache", 8081, "nodes: {apart: [db]}");
        add("web", 8082, "after: [db, cache]\nnodes: {together: [cache]}");
        awaitWell();
    }

    @AfterAll
    void removeMachines() {
        try (LabMachines _ = lab) {
            holdfast("events --all");
            holdfast("replay");
        }
    }

    @Test
    @Order(1)
    void allHostsRebootWithoutABootOfTheDatabase() {
        String boot = database.startTime();
        measure("a rolling reboot", () -> {
            LabProcess reboot = lab.start("client", HOLDFAST + "cluster reboot --run 'echo parent ${PPID}.'");
            for (String node : NODES) {
                reboot.awaitOutput("(?m)^" + node + " reboots");
                switchOffOnceDown(node);
                lab.on(node);
                assertThat(lab.run(node, "cat /var/lib/holdfast/*/logs/host.log"))
                        .contains("parent 1.");
            }
            assertThat(reboot.await(0)).contains("all hosts are rebooted");
        });
        assertThat(database.startTime()).isEqualTo(boot);
        expectNoFence();
    }

    @Test
    @Order(2)
    void noGuestEndsInTwoMinutesWithoutCables() {
        List<String> before = guestProcesses(NODES);
        assertThat(before.toString()).contains("qemu-system", "http.server");
        holdfast("disarm --for 2h --why 'new switch'");
        measure("the nodes' cables out", () -> {
            NODES.forEach(node -> lab.cable(node, "eth0", false));
            Waiting.pause(Duration.ofSeconds(20));
        });
        measure("all cables out", () -> {
            NODES.forEach(node -> lab.cable(node, "eth1", false));
            Waiting.pause(Duration.ofMinutes(2));
            NODES.forEach(node -> List.of("eth0", "eth1").forEach(card -> lab.cable(node, card, true)));
            holdfast("arm --timeout 3m");
        });
        awaitWell();
        assertThat(guestProcesses(NODES)).isEqualTo(before);
        expectNoFence();
    }

    @Test
    @Order(3)
    void allGoOffWhenTheUpsRunsLowAndReturn() {
        measure("a power cut", () -> {
            setUps("OB LB");
            NODES.parallelStream().forEach(this::switchOffOnceDown);
            setUps("OL");
            NODES.forEach(lab::on);
        });
        awaitWell();
        expectNoFence();
    }

    @Test
    @Order(4)
    void theRulesHoldAtTheLossOfEachNode() {
        for (String node : NODES) {
            List<String> others =
                    NODES.stream().filter(other -> !other.equals(node)).toList();
            measure("the loss of " + node, () -> lab.off(node));
            lab.run(
                    "client",
                    "until curl -fso /dev/null %s:8082 || curl -fso /dev/null %s:8082; do sleep 1; done"
                            .formatted(others.stream().map(LabMachines::address).toArray()));
            assertThat(guestProcesses(others))
                    .satisfiesExactlyInAnyOrder(
                            one -> assertThat(one).contains("qemu-system").doesNotContain("http.server"),
                            other -> assertThat(other)
                                    .contains("http.server 8081", "http.server 8082")
                                    .doesNotContain("qemu-system"));
            lab.on(node);
            awaitWell();
        }
    }

    private void add(String name, int port, String rules) {
        lab.write("client", name + ".yaml", """
                name: %s
                command: [/usr/bin/python3, -m, http.server, "${port}", -b, "${address}"]
                port: %d
                probe: {kind: http, path: /, timeout: 5s}
                %s
                """.formatted(name, port, rules));
        holdfast("guest add " + name + ".yaml");
    }

    private void startUps() {
        lab.run("client", """
                set -e; cd /etc/nut; mkdir -p /run/nut
                printf '[rack]\\ndriver = dummy-ups\\nport = rack.dev\\n' > ups.conf
                echo 'ups.status: OL' > rack.dev
                echo 'LISTEN %s' > upsd.conf
                printf '[test]\\npassword = test\\nactions = SET\\n' > upsd.users
                /lib/nut/dummy-ups -u root -a rack; /lib/nut/upsd -u root
                """.formatted(LabMachines.address("client")));
    }

    /** An update is started in one way with D-Bus, and in another without. */
    private void startBus(String node) {
        lab.write(node, "/etc/systemd/system/dbus.socket", "[Socket]\nListenStream=/run/dbus/system_bus_socket\n");
        lab.write(
                node,
                "/etc/systemd/system/dbus.service",
                "[Service]\nExecStart=/usr/bin/dbus-daemon --system --address=systemd: --nofork --nopidfile\n");
        lab.run(node, "systemctl start dbus.socket && systemctl start dbus.service");
    }

    private void setUps(String status) {
        lab.run("client", "upsrw -s 'ups.status=" + status + "' -u test -p test " + UPS);
    }

    private void switchOffOnceDown(String node) {
        lab.run(node, "until [ -e /run/down ]; do sleep 0.5; done");
        lab.off(node);
    }

    private List<String> guestProcesses(List<String> nodes) {
        return nodes.stream().map(node -> lab.run(node, GUESTS)).toList();
    }

    private void measure(String what, Runnable work) {
        System.out.printf("measured: in %s the client waited %.2f s%n", what, database.longestWait(work));
    }

    private void expectNoFence() {
        assertThat(holdfast("events --all --output json | grep -oE 'Node(Joined|Fenced)' | sort -u")
                        .strip())
                .isEqualTo("NodeJoined");
    }

    private void awaitWell() {
        lab.run(
                "client",
                "until " + HOLDFAST
                        + "status > status; grep -q 'All is well' status && grep -q 'in sync' status; do sleep 3; done; cat status");
    }

    private String holdfast(String arguments) {
        return lab.run("client", HOLDFAST + arguments);
    }
}
