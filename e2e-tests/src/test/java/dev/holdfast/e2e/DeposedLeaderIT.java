package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.LinksClient;
import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.lab.roles.QuorumTask;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A broker that was cut off takes itself for the leader until a controller tells it otherwise. Here its node gets the decision maker's
 * task back before that, so Kafka Streams may be told where the changelog ended before the cut.
 */
@Tag("release")
@Timeout(30 * 60)
class DeposedLeaderIT {
    /** Kafka's clients choose at random whom they ask, so only some rounds restore an old state. */
    private static final int MOST_ROUNDS = 60;

    private static final int OLD_STATES = 4;
    private static final Duration UNTIL_ITS_COMMIT_FAILS = Duration.ofSeconds(4);
    private static final Duration WITHOUT_CONTROLLER = Duration.ofSeconds(5);
    private static final List<String> NODES = List.of("a", "b", "c");

    private TestCluster cluster;
    private QuorumTask task;

    @BeforeEach
    void start() {
        cluster = TestCluster.withDatabase("deposed", Duration.ofSeconds(3));
        cluster.keepFromOthers();
        task = new QuorumTask(cluster.processes());
        cluster.holdfast(0, "disarm", "--for", "2h", "--why", "new switch");
    }

    @AfterEach
    void stop() {
        task.close();
        cluster.close();
    }

    @Test
    void itsNodeDecidesNothingFromTheStateBeforeTheCut() throws IOException {
        for (int round = 1; refusedStates() < OLD_STATES; round++) {
            assertThat(round).as("rounds until old states were restored").isLessThanOrEqualTo(MOST_ROUNDS);
            String leader = new Leaders(cluster).awaitTogether();
            giveTaskTo(leader);

            cutOffAndGiveTaskBack(leader);

            cluster.proveSafety();
            assertThat(cluster.events(ClusterEvent.ClusterFrozen.class)).isEmpty();
        }
    }

    private void giveTaskTo(String node) throws IOException {
        pauseAllBut(node);
        awaitTaskOn(node);
        resumeAll();
    }

    private void awaitTaskOn(String node) {
        cluster.await(
                node + " decides",
                Duration.ofMinutes(1),
                () -> task.status(node).filter(QuorumTask.Status::active).isPresent());
    }

    private void cutOffAndGiveTaskBack(String leader) throws IOException {
        cluster.cutOff(leader);
        cluster.awaitLiveness(leader, Liveness.SUSPECT);
        pauseAllBut(leader);
        Waiting.pause(UNTIL_ITS_COMMIT_FAILS);
        healAllButTheControllers(leader);
        Waiting.pause(WITHOUT_CONTROLLER);
        cluster.healLinks();
        awaitTaskOn(leader);
        cluster.awaitCalm();
        resumeAll();
    }

    /** No connection is made while one direction is cut. */
    private void healAllButTheControllers(String node) throws IOException {
        LinksClient links = cluster.processes().links();
        for (String other : allBut(node)) {
            links.heal(node, other);
            links.cut(node, other, Traffic.CONTROLLER);
            links.heal(other, node);
        }
    }

    private void pauseAllBut(String node) throws IOException {
        for (String other : allBut(node)) {
            task.pause(other);
        }
    }

    private void resumeAll() throws IOException {
        for (String node : NODES) {
            task.resume(node);
        }
    }

    private static List<String> allBut(String node) {
        return NODES.stream().filter(other -> !other.equals(node)).toList();
    }

    /** One refusal stands in the log several times, with the same numbers. */
    private long refusedStates() throws IOException {
        long refused = 0;
        for (String node : NODES) {
            Path log = cluster.processes().folder().node(node).logs().resolve("node.log");
            refused += Files.readAllLines(log).stream()
                    .filter(line -> line.contains("the restored state is out of date"))
                    .distinct()
                    .count();
        }
        return refused;
    }
}
