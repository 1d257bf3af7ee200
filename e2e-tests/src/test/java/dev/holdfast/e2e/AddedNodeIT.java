package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.ExitCode;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fourth machine is added, owns the database, loses its power, comes back, is replaced by another, and is removed. */
@Order(60)
@Tag("release")
class AddedNodeIT {

    private static final String ADDED = "d";
    private static final Duration MOVED = Duration.ofSeconds(90);

    @Test
    void aNodeThatWasAddedOwnsTheDatabaseIsFencedAndCanBeRemoved() {
        try (TestCluster cluster = TestCluster.withDatabase("added-node", Duration.ofSeconds(3))) {
            assertThat(cluster.holdfast(ExitCode.USAGE, "node", "remove", "a")).contains("a is a voter");
            cluster.holdfast(ExitCode.OK, "node", "add", ADDED, "--why", "more room");
            cluster.start(ADDED);
            cluster.awaitLive(ADDED);
            assertThat(cluster.processes().node(ADDED).processes())
                    .extracting(NodeProcess::role).contains(NodeProcess.Role.GUARD);
            cluster.await(ADDED + " holds a copy", MOVED,
                    () -> cluster.guest().orElseThrow().replicas().containsKey(ADDED));
            assertThat(cluster.holdfast(ExitCode.OK, "status")).contains("live, no voter", "3 of 3 voters live");

            onlyTargetsGetCopies(cluster);
            moveTo(cluster, ADDED);
            cluster.awaitReplicated();
            assertThat(cluster.holdfast(ExitCode.FAILED, "node", "remove", ADDED)).contains("has running processes");
            cluster.kill(ADDED);
            cluster.awaitAnsweringElsewhere(ADDED);
            cluster.awaitLiveness(ADDED, Liveness.FENCED);

            cluster.start(ADDED);
            cluster.awaitLive(ADDED);
            cluster.awaitReplicated();
            replaceMachine(cluster);
            cluster.holdfast(ExitCode.OK, "node", "stop", ADDED);
            cluster.holdfast(ExitCode.OK, "node", "remove", ADDED, "--why", "enough room");

            assertThat(cluster.guest().orElseThrow().replicas()).doesNotContainKey(ADDED);
            assertThat(cluster.holdfast(ExitCode.OK, "status", "-o", "tsv")).doesNotContain("no voter");
            assertThat(cluster.holdfast(ExitCode.FAILED, "node", "add", ADDED)).contains("a name that was never used");
            String owner = cluster.owner();
            cluster.kill(owner);
            cluster.awaitAnsweringElsewhere(owner);
            cluster.proveSafety();
        }
    }

    private static void onlyTargetsGetCopies(TestCluster cluster) {
        String owner = cluster.owner();
        String other = owner.equals("a") ? "b" : "a";
        cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "replication.targets=[" + owner + "," + ADDED + "]");

        cluster.await(other + " falls behind", MOVED, () -> cluster.guest()
                .filter(guest -> guest.replicas().get(ADDED).sequence() > guest.replicas().get(other).sequence() + 1)
                .isPresent());
        assertThat(cluster.holdfast(ExitCode.FAILED, "guest", "switchover", cluster.database(), "--to", other))
                .contains("not in replication.targets");
        cluster.holdfast(ExitCode.OK, "guest", "set", cluster.database(), "replication.targets=[]");
    }

    private static void replaceMachine(TestCluster cluster) {
        assertThat(cluster.holdfast(ExitCode.FAILED, "node", "replace", ADDED)).contains("it is not lost");
        cluster.kill(ADDED);
        cluster.awaitLiveness(ADDED, Liveness.FENCED);
        assertThat(cluster.holdfast(ExitCode.OK, "node", "replace", ADDED)).contains("replaced node " + ADDED);
        assertThat(cluster.guest().orElseThrow().replicas()).doesNotContainKey(ADDED);
        cluster.start(ADDED);
        cluster.awaitLive(ADDED);
        cluster.awaitReplicated();
        assertThat(cluster.state().orElseThrow().node(ADDED).incarnation().boot()).isGreaterThanOrEqualTo(1_000);
    }

    private static void moveTo(TestCluster cluster, String node) {
        assertThat(cluster.ask(new OperatorCommand.Switchover(cluster.database(), node)).accepted()).isTrue();
        cluster.await("the database answers on " + node, MOVED, () -> cluster.runner().filter(node::equals).isPresent());
    }
}
