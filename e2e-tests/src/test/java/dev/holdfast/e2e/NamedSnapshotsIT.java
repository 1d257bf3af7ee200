package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.Liveness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The named snapshots of a program on ZFS: on a node that missed them, after a failover, and as a clone. */
@Tag("long")
class NamedSnapshotsIT {

    @RegisterExtension
    private static final TestPools POOLS = new TestPools();

    private static final Duration WITHIN = Duration.ofMinutes(2);

    @Test
    void aSnapshotOutlivesRetentionAndItsNode() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabaseOnZfs(
                "named", Duration.ofSeconds(2), POOLS.pools().dataset())) {
            cluster.keepFromOthers();
            String first = cluster.owner();
            Path chart = Files.writeString(chart(cluster, first, cluster.database()), "whole");
            cluster.holdfast(0, "guest", "snapshot", cluster.database(), "before");
            Files.writeString(chart, "broken");

            rollBackAfterAFailover(cluster, first, "before");

            cluster.proveSafety();
        }
    }

    @Test
    @Tag("release")
    void itReachesANodeThatMissedItAndCanBeCloned() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabaseOnZfs(
                "named", Duration.ofSeconds(2), POOLS.pools().dataset())) {
            String guest = cluster.database();
            String first = cluster.owner();
            String late = first.equals("c") ? "b" : "c";
            Files.writeString(chart(cluster, first, guest), "whole");
            cluster.kill(late);
            cluster.awaitLiveness(late, Liveness.FENCED);
            cluster.holdfast(0, "guest", "maintenance", "on", guest, "--snapshot");
            cluster.holdfast(0, "guest", "maintenance", "off", guest);
            String name = cluster.guest().orElseThrow().snapshots().getFirst().name();
            Files.writeString(chart(cluster, first, guest), "broken");
            cluster.start(late);
            cluster.await(
                    "it is on all nodes",
                    WITHIN,
                    () -> cluster.guest()
                                    .orElseThrow()
                                    .snapshots()
                                    .getFirst()
                                    .nodes()
                                    .size()
                            == 3);
            cluster.awaitCalm();
            rollBackAfterAFailover(cluster, first, name);

            cluster.start(first);
            cluster.awaitCalm();
            cluster.moveTo(first);
            assertThat(chart(cluster, first, guest)).hasContent("whole");
            cluster.proveSafety();

            cluster.holdfast(0, "guest", "stop", guest);
            cluster.await(
                    "it stands still",
                    WITHIN,
                    () -> cluster.guest().orElseThrow().runners().isEmpty());
            cluster.holdfast(0, "guest", "snapshot", guest, "stopped");
            cluster.holdfast(0, "guest", "snapshot", guest, name, "--delete");
            assertThat(cluster.holdfast(0, "guest", "snapshots", guest))
                    .contains("stopped")
                    .doesNotContain(name);
            cluster.holdfast(0, "guest", "clone", guest, "stopped", "trial", "--node", first);
            cluster.holdfast(0, "guest", "start", "trial");
            cluster.await(
                    "the clone runs",
                    WITHIN,
                    () -> cluster.state().orElseThrow().guests().get("trial").phase() instanceof GuestPhase.Running);
            assertThat(chart(cluster, first, "trial")).hasContent("whole");
            cluster.holdfast(0, "replay");
        }
    }

    private static void rollBackAfterAFailover(TestCluster cluster, String first, String name) {
        String guest = cluster.database();
        for (int i = 0; i <= ReplicationPolicy.DEFAULT.keep(); i++) {
            cluster.holdfast(0, "replicate", "now", guest);
        }

        cluster.kill(first);
        cluster.awaitAnsweringElsewhere(first);
        long epoch = cluster.epoch();
        cluster.holdfast(0, "guest", "rollback", guest, name, "--yes");
        cluster.awaitAnsweringAgain(epoch);
        Path chart = chart(cluster, cluster.owner(), guest);
        assertThat(chart).hasContent("whole");
        assertThat(chart.getParent().resolveSibling("aside/before-rollback/chart"))
                .hasContent("broken");
    }

    private static Path chart(TestCluster cluster, String node, String guest) {
        return cluster.processes().folder().node(node).volumes().resolve(guest + "/live/chart");
    }
}
