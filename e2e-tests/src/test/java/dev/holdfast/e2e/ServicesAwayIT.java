package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.node.process.ReloadRequest;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The process of a node stays away, hangs in its start or keeps crashing, beside a program and a mirrored VM (rules V7 and V8). */
@NullMarked
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServicesAwayIT {

    private static final Duration AWAY = Duration.ofSeconds(Long.getLong("seconds", 140));
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final TestCluster cluster = TestCluster.withDatabase("db", Duration.ofSeconds(3));
    private final Untouched guests = Untouched.on(cluster);
    private final Restarts restarts = new Restarts(cluster);
    private final Outages outages = new Outages(cluster);

    @AfterAll
    void stop() {
        try (cluster;
                guests) {
            cluster.proveSafety();
        }
    }

    /** Returns the node that has both guests. */
    private String gather() {
        guests.awaitProtected();
        String node = guests.machine().lastWriter().node();
        if (!cluster.owner().equals(node)) {
            cluster.moveTo(node);
        }
        outages.awaitPromises();
        guests.awaitProtected();
        return node;
    }

    /** Meanwhile no new process of the node can start. */
    private void withBrokenConfiguration(String node, Runnable meanwhile) {
        Path file = cluster.processes().folder().node(node).nodeYaml();
        try {
            String sound = Files.readString(file);
            Files.writeString(file, sound + "mistake: [\n");
            try {
                meanwhile.run();
            } finally {
                Files.writeString(file, sound);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void requestReload(String node) {
        try {
            ReloadRequest.send(cluster.processes().folder().node(node).run(), restarts.services(node));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String status() {
        return cluster.holdfast("status").text().replaceAll("\\s+", " ");
    }

    @Test
    @Order(1)
    void healthyGuestsOutliveAReloadThatNeverEnds() {
        String node = gather();

        guests.keepProcesses(
                "a failed reload",
                () -> withBrokenConfiguration(node, () -> {
                    requestReload(node);
                    Waiting.pause(AWAY);
                    assertThat(status()).contains("They are not replicated", "fence end-promises " + node);
                    assertThat(cluster.holdfast(1, "fence", "end-promises", node))
                            .contains("vm would wait", "--force");
                }));

        guests.awaitProtected();
        guests.requireAllRows("a failed reload");
        assertThat(cluster.events(NodeEvent.PromisesEnded.class)).isEmpty();
    }

    @Test
    @Order(2)
    void aProcessThatHangsInItsStartIsReplaced() {
        String node = gather();

        guests.keepProcesses("a start that hangs", () -> {
            ProcessIdentity first = restarts.services(node);
            first.kill();
            cluster.await(
                    "another process", PATIENCE, () -> nextProcess(node, first).isPresent());
            ProcessIdentity hung = nextProcess(node, first).orElseThrow();
            NativeCalls.signal(hung, NativeCalls.SIGSTOP);
            measure(
                    "a start that hangs is killed",
                    () -> cluster.await("it is killed", PATIENCE, () -> !hung.isAlive()));
            guests.awaitProtected();
        });

        guests.requireAllRows("a start that hangs");
    }

    private Optional<ProcessIdentity> nextProcess(String node, ProcessIdentity old) {
        return cluster.visible().processes(node, NodeProcess.Role.NODE).stream()
                .map(NodeProcess::identity)
                .filter(process -> !process.equals(old))
                .findFirst();
    }

    @Test
    @Order(3)
    void aMirroredVmFailsOverWithEveryRowAfterAKillThatLasts() {
        String node = gather();

        withBrokenConfiguration(node, () -> {
            Duration took = measure("fenced after a kill that lasts", () -> {
                restarts.services(node).kill();
                awaitFence(node);
            });
            assertThat(took).isLessThan(PromiseRules.WITHOUT_SERVICES.plus(Timing.FAST.silenceUntilFenced()));
            guests.requireAllRowsOfMachine("a kill that lasts");
            cluster.awaitAnsweringElsewhere(node);
        });
    }

    @Test
    @Order(4)
    void aMirroredVmFailsOverWithEveryRowAfterACutOfTheNodesCable() {
        String node = gather();

        measure("fenced after a cut of log and replication", () -> {
            outages.cutOff(node, Traffic.KAFKA);
            outages.cutOff(node, Traffic.REPLICATION);
            awaitFence(node);
        });

        guests.requireAllRowsOfMachine("a cut");
        assertThat(cluster.events(NodeEvent.PromisesEnded.class).getLast().reason())
                .contains("may wait for its mirror");
        cluster.healLinks();
    }

    @Test
    @Order(5)
    void aGuestThatHangsOnANodeWithoutServicesIsFoundByTheOthers() {
        guests.awaitProtected();
        String node = guests.freeOneNode();
        cluster.moveTo(node);
        outages.awaitPromises();

        withBrokenConfiguration(node, () -> {
            restarts.services(node).kill();
            Waiting.pause(Duration.ofSeconds(10));
            signalDatabase(node, NativeCalls.SIGSTOP);
            measure("fenced after its only guest hung", () -> awaitFence(node));
            cluster.awaitAnsweringElsewhere(node);
        });

        assertThat(cluster.events(NodeEvent.PromisesEnded.class).getLast().reason())
                .contains("does not answer the other nodes");
    }

    @Test
    @Order(6)
    void aNodeWhoseProcessKeepsCrashingNoticesAHungGuestAndGivesItsGuestsAway() {
        guests.awaitProtected();
        String node = guests.freeOneNode();
        cluster.moveTo(node);
        long epoch = cluster.epoch();
        cluster.await("earlier kills on other nodes no longer count", CrashCount.WINDOW, () -> othersAreStable(node));

        restarts.kill(List.of(node));
        signalDatabase(node, NativeCalls.SIGSTOP);
        Duration took = measure("a hung guest that was adopted is restarted", () -> cluster.awaitAnsweringAgain(epoch));
        assertThat(took).isLessThan(ProbeTiming.DEFAULT.startWithin());
        for (int crash = 1; crash <= CrashCount.LOOP && !isUnstable(node); crash++) {
            Waiting.pause(CrashCount.COUNTS_AFTER.plusSeconds(2));
            restarts.kill(List.of(node));
            cluster.awaitLiveness(node, Liveness.SUSPECT);
            cluster.awaitLive(node);
        }

        cluster.awaitAnsweringElsewhere(node);
        assertThat(cluster.events(GuestEvent.PromoteReplica.class).getLast().dataLoss())
                .isZero();
        assertThat(status()).contains("The process of node " + node + " has crashed again and again");
    }

    private boolean othersAreStable(String node) {
        return cluster.state().orElseThrow().nodes().values().stream()
                .allMatch(other -> other.name().equals(node) || other.crashes() < CrashCount.COMMON_CAUSE);
    }

    private boolean isUnstable(String node) {
        return cluster.state().orElseThrow().node(node).unstable();
    }

    private void signalDatabase(String node, int signal) {
        cluster.guestProcesses(node).stream()
                .filter(process -> cluster.database().equals(process.guest()))
                .forEach(process -> NativeCalls.signal(process.identity(), signal));
    }

    private void awaitFence(String node) {
        cluster.await(
                node + " is fenced",
                PATIENCE,
                () -> cluster.state()
                        .filter(state -> state.node(node).liveness() == Liveness.FENCED)
                        .isPresent());
    }

    private static Duration measure(String what, Runnable work) {
        long begun = System.nanoTime();
        work.run();
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        System.out.printf("measured: %s in %.1f s%n", what, took.toMillis() / 1000.0);
        return took;
    }
}
