package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.qemu.command.QemuProgram;
import dev.holdfast.view.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a node lacks is said before a failover, and holds none up. */
@Order(30)
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReadinessIT {

    private static final Duration WITHIN = Duration.ofSeconds(90);

    private TestCluster cluster;
    private Path disc;

    /** The node that is lost, the one that lacks a program, and the one that has all. */
    private String first;

    private String second;
    private String third;

    @BeforeAll
    void start() throws IOException {
        assumeTrue(QemuProgram.find().isPresent(), "QEMU is missing: apt-get install qemu-system-x86");
        disc = Files.write(Files.createTempFile("installer", ".iso"), new byte[4096]);
        Files.setPosixFilePermissions(disc, PosixFilePermissions.fromString("rw-r--r--"));
        cluster = TestCluster.withoutGuests("appliance");
        // QEMU runs as a user of its own.
        Files.setPosixFilePermissions(cluster.machines().data(), PosixFilePermissions.fromString("rwx--x--x"));
        add("appliance", """
                machine:
                  memory: 64MiB
                  accelerator: emulated
                  cpu: max
                  disks: [{file: system.raw, size: 1MiB}, {file: %s, kind: cdrom}]
                """.formatted(disc));
        first = cluster.owner();
        List<String> others = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(first))
                .toList();
        second = others.getFirst();
        third = others.getLast();
    }

    @AfterAll
    void stop() throws IOException {
        if (cluster != null) {
            cluster.close();
            Files.deleteIfExists(disc);
        }
    }

    @Test
    void aLackIsNamedTodayAndItsNodeIsPassedOverWhileAMachineStartsWithoutItsDisc() throws Exception {
        install("app", first);
        String gap = "if %s fails, app cannot start: %s has no program %s, %s has no program %s"
                .formatted(first, second, program("app", second), third, program("app", third));
        assertThat(addProgram("app")).contains("warning: " + gap);
        awaitReplicas("app");
        everyViewSays(gap);

        install("late", first, second, third);
        assertThat(addProgram("late")).doesNotContain("warning");
        install("app", third);
        awaitReplicas("late");
        awaitReplicas("appliance");
        cluster.await("the node finds its program by itself", WITHIN, () -> isReady("app") && isReady("late"));
        assertThat(cluster.holdfast("doctor").text()).contains(second + " has no program");

        Files.delete(disc);
        Files.delete(program("late", second));
        cluster.kill(first);

        cluster.await(
                "both programs answer on " + third, WITHIN, () -> answersOnThird("app") && answersOnThird("late"));
        assertThat(cluster.events(GuestEvent.PromoteReplica.class))
                .noneMatch(order -> order.guest().equals("app") && order.node().equals(second));
        cluster.awaitAnsweringElsewhere(first);
        assertThat(cluster.processes().folder().node(cluster.owner()).logs().resolve("guest-appliance.log"))
                .content()
                .contains("starts with an empty drive: its disc " + disc);
        cluster.proveSafety();
    }

    private void everyViewSays(String gap) throws Exception {
        assertThat(cluster.holdfast(1, "status", "--short")).contains(gap);
        assertThat(cluster.json(0, "status").toString()).contains("\"failover\":{\"ready\":false,\"says\":\"" + gap);
        assertThat(cluster.holdfast("doctor", "-o", "json").text()).contains(gap, "can run on " + first + ";");
        assertThat(Compose.answer(cluster.httpOf(third), "/metrics"))
                .contains(
                        "holdfast_guest_unprotected{guest=\"app\"} 1",
                        "holdfast_guest_unprotected{guest=\"appliance\"} 0");
        Browser.orSkip();
        try (ConsoleProcess console = new ConsoleProcess(
                        cluster.folder(), "--data", cluster.machines().data().toString());
                Browser browser = Browser.start(cluster.folder().resolve("browser"))) {
            ConsolePage page = new ConsolePage(browser.newTab());
            page.tab().open(console.address());
            page.await("[data-need=readiness]", gap);
            page.tab().open(console.url("/guest?name=app"));
            page.await("#subject", "not ready: " + gap);
            page.proveAccessible("console-unprotected");
        }
    }

    private String addProgram(String guest) throws IOException {
        return add(guest, """
                command: ['%s']
                nodes: {preferred: [%s, %s]}
                """.formatted(program(guest, "${node}"), first, second));
    }

    /** Only its first snapshot is taken, so all replicas are equally fresh. */
    private String add(String guest, String fields) throws IOException {
        Path file = Files.writeString(cluster.folder().resolve(guest + ".yaml"), """
                name: %s
                port: 9000
                probe: {kind: command, command: ['true']}
                replication: {interval: 1h}
                stopGrace: 1s
                """.formatted(guest) + fields);
        return cluster.holdfast(0, "guest", "add", file.toString());
    }

    private Path program(String guest, String node) {
        return cluster.folder().resolve(guest + "-" + node);
    }

    private void install(String guest, String... nodes) throws IOException {
        for (String node : nodes) {
            Files.writeString(program(guest, node), "#!/bin/sh\nexec sleep 3600\n");
            Files.setPosixFilePermissions(program(guest, node), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private void awaitReplicas(String guest) {
        cluster.await(
                guest + " is replicated",
                WITHIN,
                () -> cluster.state()
                        .filter(state ->
                                state.guests().get(guest).replicas().keySet().containsAll(List.of(second, third)))
                        .isPresent());
    }

    private boolean isReady(String guest) {
        return cluster.state()
                .map(state -> Protection.of(state).get(guest))
                .filter(Protection::isReady)
                .isPresent();
    }

    private boolean answersOnThird(String guest) {
        return cluster.state()
                .map(state -> state.guests().get(guest))
                .filter(known -> GuestFindings.answers(known) && known.mayRunOn(third))
                .isPresent();
    }
}
