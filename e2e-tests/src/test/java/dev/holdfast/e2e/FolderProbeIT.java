package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.node.room.FolderProbe;
import dev.holdfast.node.room.RoomWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node finds out about real file systems that fill and fail. No node runs. */
@Tag("long")
class FolderProbeIT {

    private static final String SIZE = "320M";

    @TempDir
    Path root;

    private Path volumes;
    private FolderProbe probe;

    @BeforeEach
    void asRoot() {
        assumeTrue(FailingDisk.isPossible(), "only root may mount a disk, and xfs_io shuts it down");
        volumes = root.resolve("volumes");
        probe = new FolderProbe(volumes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void aDiskThatIsShutDownHasFailedUntilItHasWorkedForAWhile(String type) throws IOException {
        try (FailingDisk disk = new FailingDisk(volumes, type, SIZE)) {
            probe.look();
            disk.shutDown();
            failsAtTheSecondLook("Input/output error");

            disk.unmount();
            disk.mount();

            assertThat(states(5)).hasToString("[FAULTED, FAULTED, FAULTED, FAULTED, ONLINE]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void aReadOnlyDiskHasFailedButNotForASingleError(String type) throws IOException {
        try (FailingDisk disk = new FailingDisk(volumes, type, SIZE)) {
            probe.look();
            disk.remount("ro");
            probe.look();
            disk.remount("rw");
            assertThat(states(1)).containsExactly(PoolState.ONLINE);

            disk.remount("ro");

            failsAtTheSecondLook("Read-only file system");
        }
    }

    @Test
    void theFolderBelowAMountThatIsGoneIsNotTakenForTheDisk() throws IOException {
        try (FailingDisk disk = new FailingDisk(volumes, "ext4", SIZE)) {
            probe.look();
            disk.unmount();

            failsAtTheSecondLook("its file system is no longer mounted");
            assertThat(volumes).isEmptyDirectory();
        }
    }

    @Test
    void aFolderThatIsGoneHasFailed() throws IOException {
        Files.createDirectory(volumes);
        probe.look();
        FileTree.delete(volumes);

        failsAtTheSecondLook("the folder is gone");
    }

    @Test
    void anErrorThatDoesNotComeFromTheDiskOnlyWarns() throws IOException {
        Files.createDirectories(volumes.resolve(".disk-probe"));
        probe.look();

        assertThat(probe.look().standing(null)).isEqualTo(PoolStanding.WARNS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void aDiskWithoutRoomForTheProbeIsFullAndHasNotFailed(String type) throws IOException {
        try (FailingDisk disk = new FailingDisk(volumes, type, SIZE)) {
            disk.fill(volumes.resolve("most"), 99);
            for (String block : List.of("1M", "1k")) {
                Command.of("dd", "if=/dev/zero", "of=" + volumes.resolve(block), "bs=" + block, "conv=fsync")
                        .attempt();
            }

            assertThat(states(3)).containsOnly(PoolState.ONLINE);
            assertThat(probe.look().says(probe.look().standing(null))).matches("disk .* is full: \\d+ % used");
        }
    }

    @Test
    void theDiskOfTheLogIsWatchedTooAndCountedAsDfDoes() throws IOException {
        NodeFolder node = new NodeFolder(root);
        Files.writeString(node.nodeYaml(), "diskWarnsAt: 100\n");
        Files.createDirectory(volumes);
        try (FailingDisk log = new FailingDisk(node.kafka(), "ext4", SIZE);
                RoomWatch watch = new RoomWatch(node, Optional.empty(), () -> Duration.ZERO)) {
            assertThat(watch.judge(probe.look()).otherFilling()).isEmpty();

            log.fill(node.kafka().resolve("segment"), 85);

            FillingDisk found = watch.judge(probe.look()).otherFilling().getFirst();
            assertThat(found.name()).isEqualTo(node.kafka().toString());
            assertThat(log.df("used,avail").split("\\s+"))
                    .containsExactly("" + found.usedBytes(), "" + (found.sizeBytes() - found.usedBytes()));
        }
    }

    private void failsAtTheSecondLook(String reason) {
        assertThat(probe.look().state()).isEqualTo(PoolState.ONLINE);
        PoolHealth second = probe.look();
        assertThat(second.says(second.standing(null))).isEqualTo("disk " + volumes + " has failed: " + reason);
    }

    private List<PoolState> states(int looks) {
        return Stream.generate(probe::look).limit(looks).map(PoolHealth::state).toList();
    }
}
