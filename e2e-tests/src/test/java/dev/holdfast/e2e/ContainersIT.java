package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Networks of the kernel's own that are cut or lose what goes one way, an orderly restart of whole machines, a disk without room.
 * FrozenAndCutIT and FirstReleaseUpgradeIT cut and restart processes.
 */
@Tag("long")
@NeedsDocker
@TestInstance(Lifecycle.PER_CLASS)
class ContainersIT {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Duration CHECK = Duration.ofSeconds(60);
    private static final Duration AGAIN = Duration.ofSeconds(120);

    private TestCluster cluster;
    private ContainerMachines machines;

    @BeforeAll
    void start() {
        cluster = TestCluster.inContainers("containers", Duration.ofSeconds(3));
        machines = (ContainerMachines) cluster.machines();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Whatever was done to it: nothing ran twice, the log is as it was written, and all is well again. */
    @AfterEach
    void allIsWellAgain() {
        cluster.healLinks();
        NODES.forEach(cluster::start);
        cluster.awaitLive("a", "b", "c");
        cluster.awaitAnswering();
        cluster.awaitReplicated();
        cluster.proveSafety();
    }

    @Test
    void aNodeThatIsDisconnectedEndsItsGuestsBeforeTheyStartElsewhere() {
        String owner = cluster.owner();

        cluster.cutOff(owner);

        cluster.awaitAnsweringElsewhere(owner);
        assertThat(cluster.events(NodeFenced.class).getLast().node()).isEqualTo(owner);
    }

    @Test
    void aNodeThatIsHeardOfNoMoreButHearsAllIsFenced() {
        String owner = cluster.owner();
        machines.loseWhatItSends(owner, true);
        try {
            cluster.awaitAnsweringElsewhere(owner);
        } finally {
            machines.loseWhatItSends(owner, false);
        }
    }

    @Test
    @Tag("release")
    void allNodesAreRestartedOneByOneUnderLoadAndNobodyIsFencedAndNothingIsLost() throws Exception {
        cluster.beginLoad();
        int recovered = cluster.events(GuestRecovered.class).size();
        int fenced = cluster.events(NodeFenced.class).size();
        for (String node : NODES) {
            cluster.awaitReplicated();
            assertThat(cluster.ask(new OperatorCommand.ShutdownNode(node, ShutdownPolicy.MIGRATE, true)).accepted())
                    .as("the shutdown of " + node).isTrue();
            cluster.await(node + " has no guest", AGAIN,
                    () -> cluster.runner().filter(runner -> !runner.equals(node)).isPresent());
            machines.stop(node);
            cluster.start(node);
            cluster.awaitLive(node);
        }
        LoadReport report = cluster.load().check(CHECK);
        assertThat(report.rowsLost()).as("rows lost").isZero();
        assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();
        assertThat(cluster.events(NodeFenced.class)).as("fencings").hasSize(fenced);
        List<Long> outages = cluster.events(GuestRecovered.class).stream()
                .skip(recovered)
                .map(each -> each.outage().toMillis())
                .sorted()
                .toList();
        assertThat(outages).isNotEmpty();
        // Log time passes in beats, so what the clients saw is more telling.
        System.out.printf("rolling restart: switchoverMs %s, longest time without an answer %s%n", outages, report.longestGap());
        cluster.load().close();
    }

    @Test
    void aBrokerWithoutRoomOnItsDiskEndsNoGuestAndComesBackWhenThereIsRoom() {
        String small = ContainerMachines.SMALL_DISK;
        if (!cluster.owner().equals(small)) {
            assertThat(cluster.ask(new OperatorCommand.Switchover(cluster.database(), small)).accepted()).isTrue();
            cluster.await("the database answers on " + small, AGAIN,
                    () -> cluster.runner().filter(small::equals).isPresent());
            cluster.awaitReplicated();
        }
        cluster.awaitCalm();
        long epoch = cluster.epoch();
        Incarnation incarnation = cluster.state().orElseThrow().node(small).incarnation();
        try {
            cluster.await("the broker of " + small + " waits for room", AGAIN, () -> {
                machines.fillDisk();
                return Compose.answer(cluster.httpOf(small), "/ready").contains("cannot write to");
            });
            // A node that had lost its heartbeats with its broker would be fenced by then.
            Waiting.pause(PromiseRules.WITHOUT_HEARTBEATS.plus(Timing.FAST.silenceUntilFenced()));
            assertThat(cluster.owner()).isEqualTo(small);
        } finally {
            machines.emptyDisk();
        }
        new Leaders(cluster).awaitCopies(NODES.size());
        cluster.awaitCalm();
        assertThat(cluster.epoch()).as("it was never started anew").isEqualTo(epoch);
        assertThat(cluster.state().orElseThrow().node(small).incarnation()).isEqualTo(incarnation);
    }
}
