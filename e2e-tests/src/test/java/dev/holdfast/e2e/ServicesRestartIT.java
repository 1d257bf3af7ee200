package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** The process of a node ends, stands still or loses its broker, and the guests run on. {@link HourUnderLoadIT} repeats that. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServicesRestartIT {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<LoopFileSystem> logDisks = new ArrayList<>();
    private TestCluster cluster;
    private Untouched guests;
    private Restarts restarts;

    @BeforeAll
    void start() {
        LoopFileSystem.assumePossible();
        cluster = TestCluster.ofItsOwn("db", Blueprint.of(3, "fast"), this::giveTheLogsTheirOwnDisks);
        guests = Untouched.on(cluster);
        restarts = new Restarts(cluster);
    }

    private void giveTheLogsTheirOwnDisks(LocalMachines machines) {
        try {
            for (String node : NODES) {
                logDisks.add(LoopFileSystem.on(
                        machines.cluster().folder().node(node).kafka(),
                        machines.data().resolveSibling(node + ".log-disk"),
                        LoopFileSystem.Type.EXT4));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @AfterAll
    void stop() {
        try (TestCluster started = cluster;
                Untouched _ = guests) {
            if (started != null) {
                started.proveSafety();
            }
        } finally {
            logDisks.forEach(LoopFileSystem::close);
        }
    }

    @Test
    @Order(1)
    void eachNodeIsReloaded() {
        for (String node : NODES) {
            outlive("a reload of " + node, () -> restarts.reload(node));
        }
    }

    @Test
    @Order(2)
    void theProcessOfOneNodeIsKilled() {
        String node = guests.machine().lastWriter().node();

        outlive("kill -9 on " + node, () -> restarts.kill(List.of(node)));
    }

    @Test
    @Order(3)
    void theProcessesOfAllNodesAreKilled() {
        outlive("kill -9 on all nodes", () -> restarts.kill(NODES));
    }

    @Test
    @Order(4)
    void aProcessThatStandsStillIsReplacedAndNoOtherNodeIsReloadedMeanwhile() {
        String frozen = cluster.owner();
        String other = NODES.get((NODES.indexOf(frozen) + 1) % NODES.size());
        outlive("a frozen process on " + frozen, () -> {
            ProcessIdentity old = restarts.services(frozen);
            cluster.machines().signalServices(frozen, "STOP");
            cluster.awaitLiveness(frozen, Liveness.SUSPECT);
            assertThat(cluster.holdfast(1, "node", "reload", other)).contains("the log would stand still", "--force");
            cluster.await("the guard has killed it", PATIENCE, () -> !old.isAlive());
        });
    }

    @Test
    @Order(5)
    void theDisksOfAllLogsAreFull() {
        List<ProcessIdentity> before = NODES.stream().map(restarts::services).toList();
        Duration waited = outlive("full disks of the logs", () -> {
            try {
                cluster.await("all brokers wait for room", PATIENCE, () -> {
                    NODES.forEach(this::fillLogDisk);
                    return NODES.stream()
                            .allMatch(node -> Compose.answer(cluster.httpOf(node), "/ready")
                                    .contains("cannot write to"));
                });
                Waiting.pause(Timing.FAST.silenceUntilFenced());
            } finally {
                NODES.forEach(node -> filler(node).toFile().delete());
            }
        });

        assertThat(before).as("the nodes' processes").allMatch(ProcessIdentity::isAlive);
        assertThat(waited).as("the machine's silence").isLessThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    @Order(6)
    void aGuestThatWasTakenOverIsStillRestartedAndMoved() {
        // Beside a guest that serves, the node keeps its promises (V7). Alone, its process would have to return within
        // one lease.
        String owner = guests.machine().lastWriter().node();
        if (!owner.equals(cluster.owner())) {
            cluster.moveTo(owner);
        }
        cluster.awaitCalm();
        long epoch = cluster.epoch();
        List<NodeProcess> database = cluster.guestProcesses(owner).stream()
                .filter(process -> cluster.database().equals(process.guest()))
                .toList();
        restarts.services(owner).kill();
        database.forEach(process -> process.identity().kill());

        cluster.awaitAnsweringAgain(epoch);
        cluster.awaitCalm();
        cluster.moveTo(NODES.get((NODES.indexOf(cluster.owner()) + 1) % NODES.size()));
        cluster.proveNobodyFencedBut();
    }

    /** All is well afterwards, under the same incarnations. Returns for how long the machine's writes waited. */
    private Duration outlive(String what, Runnable fault) {
        List<Incarnation> before = restarts.incarnations();
        Duration waited = guests.outlive(what, () -> {
            fault.run();
            guests.awaitProtected();
        });
        assertThat(restarts.incarnations()).as("incarnations after %s", what).isEqualTo(before);
        return waited;
    }

    private Path filler(String node) {
        return cluster.processes().folder().node(node).kafka().resolve("filler");
    }

    /** The call fails, and ext4 keeps what it has allocated until then. A broker that ends frees some blocks again. */
    private void fillLogDisk(String node) {
        Command.of("fallocate", "--length", "17G", filler(node).toString()).attempt();
    }
}
