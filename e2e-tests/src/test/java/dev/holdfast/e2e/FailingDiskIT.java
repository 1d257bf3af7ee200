package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.setup.local.Blueprint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The volumes of node a are on a disk of their own, which fills and then fails under a running database. */
@Order(100)
@Tag("long")
class FailingDiskIT {

    private static final Duration SOON = Duration.ofSeconds(45);

    @Test
    void aFillingDiskIsAnnouncedAndItsGuestRunsElsewhereWhenItFails() throws Exception {
        assumeTrue(FailingDisk.isPossible(), "only root may mount a disk, and xfs_io shuts it down");
        List<FailingDisk> disks = new ArrayList<>();
        try (TestCluster cluster = TestCluster.ofItsOwn(
                "failing",
                Blueprint.of(3, "fast"),
                machines -> disks.add(
                        new FailingDisk(machines.cluster().folder().node("a").volumes(), "xfs", "4G")))) {
            Path volumes = cluster.processes().folder().node("a").volumes();
            if (!cluster.owner().equals("a")) {
                cluster.moveTo("a");
            }
            awaitStatus(cluster, text -> text.contains("All is well") && text.contains(" FIT "));

            disks.getFirst().fill(volumes.resolve("removed/aside/7/data"), 85);

            awaitStatus(cluster, text -> text.contains("branches take"));
            assertThat(cluster.holdfast(1, "status", "--short")).contains("disk " + volumes + " needs a look");
            assertThat(cluster.holdfast("doctor").text()).contains("replicas drop GUEST a NAME");
            assertThat(cluster.runner()).contains("a");

            disks.getFirst().shutDown();

            cluster.awaitAnsweringElsewhere("a");
            awaitStatus(cluster, text -> text.contains("disk " + volumes + " has failed: Input/output error"));
            assertThat(cluster.state().orElseThrow().node("a").poolStanding()).isEqualTo(PoolStanding.FAULTED);
            cluster.holdfast(0, "events");
            cluster.proveNobodyFencedBut();
            cluster.proveSafety();
        } finally {
            for (FailingDisk disk : disks) {
                disk.close();
            }
        }
    }

    private static void awaitStatus(TestCluster cluster, Predicate<String> expected) {
        cluster.await(
                "status says it",
                SOON,
                () -> expected.test(cluster.holdfast("status").text()));
    }
}
