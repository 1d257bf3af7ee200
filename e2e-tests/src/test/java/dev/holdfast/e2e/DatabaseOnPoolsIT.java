package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.PoolChanged;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.state.Replication.Branch;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A database on real raidz1 pools: a child dataset of its volume goes through a loss of power and back, a device is taken
 * and brought back, and a pool fills and has room again.
 */
@Tag("long")
class DatabaseOnPoolsIT {

    private static final int MIB = 1 << 20;
    private static final Duration CHECK = Duration.ofSeconds(90);

    @RegisterExtension
    private static final TestPools POOLS = new TestPools();

    @Test
    void aChildDatasetFollowsItsVolumeAndWhatNeverLeftItIsKeptInItsBranch() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabaseOnZfs("children", Duration.ofSeconds(3), POOLS.pools().dataset())) {
            String first = cluster.owner();
            cluster.awaitReplicated();
            create(cluster, first, "archive");
            Files.writeString(child(cluster, first).resolve("kept"), "copied");
            copy(cluster);
            cluster.holdfast(ExitCode.OK, "replicate", "pause", cluster.database(), "--why", "so that something is lost");
            Files.writeString(child(cluster, first).resolve("late"), "never copied");

            cluster.kill(first);
            cluster.awaitAnsweringElsewhere(first);

            String second = cluster.owner();
            assertThat(child(cluster, second).resolve("kept")).hasContent("copied");
            assertThat(child(cluster, second).resolve("late")).doesNotExist();
            assertThat(mounted(cluster, second, "archive")).as("a dataset, no folder").isEqualTo("yes");
            Files.writeString(child(cluster, second).resolve("since"), "by the next owner");
            cluster.holdfast(ExitCode.OK, "replicate", "resume", cluster.database());

            cluster.start(first);
            cluster.awaitLive(first);
            cluster.awaitReplicated();
            cluster.await("the branch is known", CHECK, () -> branch(cluster, first).isPresent());
            Path aside = volume(cluster, first).resolve("aside").resolve(branch(cluster, first).orElseThrow().aside());
            assertThat(aside.resolve("archive/late")).hasContent("never copied");
            copy(cluster);
            cluster.holdfast(ExitCode.OK, "guest", "switchover", cluster.database(), "--to", first);
            cluster.awaitAnsweringElsewhere(second);
            assertThat(cluster.owner()).isEqualTo(first);
            assertThat(child(cluster, first).resolve("since")).hasContent("by the next owner");
            cluster.proveSafety();
        }
    }

    private static void copy(TestCluster cluster) {
        // On a busy machine a snapshot may be dropped, which it then says.
        cluster.await("a copy that was asked for is everywhere", CHECK,
                () -> cluster.holdfast("replicate", "now", cluster.database()).code() == ExitCode.OK);
    }

    private static Optional<Branch> branch(TestCluster cluster, String node) {
        return cluster.guest().orElseThrow().replication().branches().stream()
                .filter(branch -> branch.node().equals(node))
                .findFirst();
    }

    private static Path volume(TestCluster cluster, String node) {
        return cluster.processes().node(node).folder().volumes().resolve(cluster.database());
    }

    private static Path child(TestCluster cluster, String node) {
        return volume(cluster, node).resolve("live/archive");
    }

    private static String live(TestCluster cluster, String node) {
        return POOLS.pools().dataset().replace("{node}", node) + "/" + cluster.database() + "/live";
    }

    private static void create(TestCluster cluster, String node, String child) throws IOException {
        TestPools.run("zfs", "create", live(cluster, node) + "/" + child);
    }

    private static String mounted(TestCluster cluster, String node, String child) throws IOException {
        return TestPools.run("zfs", "get", "-H", "-o", "value", "mounted", live(cluster, node) + "/" + child).getFirst();
    }

    @Test
    @Tag("release")
    void aDegradedPoolWarnsAndAFullOneLosesItsGuestWithoutLosingARow() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabaseOnZfs("pool", Duration.ofSeconds(3), POOLS.pools().dataset())) {
            cluster.beginLoad();
            String owner = cluster.owner();
            awaitPool(cluster, owner, PoolStanding.FIT);

            zpool("offline", owner);
            awaitPool(cluster, owner, PoolStanding.WARNS);
            assertThat(cluster.holdfast(0, "status")).containsPattern("(?m)^" + owner + " .*WARNS");
            assertThat(cluster.owner()).as("a pool that warns keeps its guest").isEqualTo(owner);
            zpool("online", owner);
            awaitPool(cluster, owner, PoolStanding.FIT);

            Path ballast = fill(owner);
            awaitPool(cluster, owner, PoolStanding.FULL);
            cluster.awaitAnsweringElsewhere(owner);
            assertThat(cluster.holdfast(0, "status")).containsPattern("(?m)^" + owner + " .*FULL");
            LoadReport report = cluster.load().check(Duration.ofSeconds(60));
            assertThat(report.rowsLost()).as("rows lost").isZero();
            assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();

            Files.delete(ballast);
            awaitPool(cluster, owner, PoolStanding.FIT);
            assertThat(cluster.events(PoolChanged.class)).extracting(PoolChanged::to)
                    .contains(PoolStanding.WARNS, PoolStanding.FULL, PoolStanding.FIT);
            assertThat(cluster.events(NodeFenced.class)).as("fencings").isEmpty();
            cluster.proveSafety();
        }
    }

    private static void awaitPool(TestCluster cluster, String node, PoolStanding standing) {
        cluster.await("pool of " + node + " " + standing, Duration.ofSeconds(90),
                () -> cluster.state().filter(state -> state.node(node).poolStanding() == standing).isPresent());
    }

    private static void zpool(String verb, String node) throws IOException {
        TestPools.run("zpool", verb, POOLS.pools().pool(node), POOLS.pools().device(node, 2).toString());
    }

    /** A dataset beside the volumes takes nearly all of the room, until writing ends. */
    private static Path fill(String node) throws IOException {
        Path mount = Files.createDirectories(POOLS.folder().resolve("ballast-" + node));
        TestPools.run("zfs", "create", "-o", "mountpoint=" + mount, POOLS.pools().pool(node) + "/ballast");
        byte[] mebibyte = new byte[MIB];
        new Random(1).nextBytes(mebibyte);
        Path file = mount.resolve("file");
        try (OutputStream out = Files.newOutputStream(file)) {
            long room = Files.getFileStore(mount).getUsableSpace();
            // Room is left for the last increment of the guest, which has to leave.
            for (long written = 0; written < room - 12L * MIB; written += MIB) {
                out.write(mebibyte);
            }
        }
        return file;
    }
}
