package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.recovery.facts.GuestVolumes.Problem;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the first start of a new guest finds, with and without imported data. */
class StorageTest {

    private static final String GUEST = "shop";
    private static final Incarnation LIFE = new Incarnation(1, 1);
    static final GuestSpec PROGRAM = GuestSpec.builder()
            .set(GuestSpec::name, GUEST)
            .set(GuestSpec::command, List.of("run"))
            .set(GuestSpec::port, 80)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    @TempDir
    private Path folder;

    @Test
    void aNewGuestBeginsWithAnEmptyVolumeAndNotWithWhatSomebodyLeftThere() throws IOException {
        Storage storage = storage(Optional.empty());

        assertThat(storage.volumes().create(GUEST)).isEmpty();
        assertThat(storage.live(GUEST)).isEmptyDirectory();

        Files.createDirectories(storage.live("other"));
        Files.writeString(storage.live("other").resolve("row"), "of another guest");
        assertThat(storage.volumes().create("other")).map(Problem::reason).get().asString().contains("is not empty", "move its files away");
    }

    @Test
    void whatARefusedStartLeftIsThereForTheNextOneUntilTheGuestHasRun() throws IOException {
        Storage storage = storage(Optional.empty());
        storage.volumes().create(GUEST);
        Files.writeString(storage.live(GUEST).resolve("disk.raw"), "made for its machine");

        assertThat(storage.volumes().create(GUEST)).as("the next start").isEmpty();

        storage.volumes().started(GUEST);
        assertThat(storage.volumes().create(GUEST)).map(Problem::reason).get().asString().contains("is not empty");
    }

    @Test
    void aVolumeWhoseNewestSnapshotIsOlderThanACopyElsewhereWentBack() throws IOException {
        Storage storage = storage(Optional.empty());
        storage.volumes().create(GUEST);
        assertThat(storage.volumes().wentBack(GUEST, copy(2, 7))).as("without a snapshot nothing can be said").isFalse();

        storage.driver().snapshot(new SnapshotRequest(
                GUEST, 2, 7, "a", LIFE, () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofSeconds(30)));

        assertThat(storage.volumes().wentBack(GUEST, copy(1, 99))).isFalse();
        assertThat(storage.volumes().wentBack(GUEST, copy(2, 7))).isFalse();
        assertThat(storage.volumes().wentBack(GUEST, copy(2, 8))).isTrue();
        assertThat(storage.volumes().wentBack(GUEST, copy(3, 1))).isTrue();
    }

    @Test
    void aVolumeThatWasRestoredInPlaceDidNotGoBackBehindTheCopiesOfTheRunBefore() throws IOException {
        Storage storage = storage(Optional.empty());
        storage.volumes().create(GUEST);
        storage.driver().snapshot(new SnapshotRequest(
                GUEST, 2, 7, "a", LIFE, () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofSeconds(30)));
        StagedVolume staged = staged(Optional.empty());
        Files.writeString(staged.open().resolve("row"), "restored");
        staged.complete();
        new Replacement(storage.live(GUEST).getParent().getParent(), Optional.empty(), GUEST).order(3);

        storage.volumes().replace(PROGRAM, null);

        assertThat(storage.volumes().check(PROGRAM, false)).isEmpty();

        assertThat(storage.live(GUEST).resolve("row")).hasContent("restored");
        assertThat(storage.volumes().wentBack(GUEST, copy(3, 1))).isFalse();
        assertThat(storage.volumes().wentBack(GUEST, copy(4, 1))).as("a copy of the restored data's own run").isTrue();
    }

    private static Snapshot copy(long epoch, long sequence) {
        return new Snapshot(epoch + "-" + sequence, epoch, sequence, Duration.ZERO, "a", LIFE);
    }

    @Test
    void importedDataBecomesTheVolumeOfTheFirstStartAndOfNoOther() throws IOException {
        importedDataIsTakenOver(storage(Optional.empty()), staged(Optional.empty()));
    }

    @Test
    void importedDataOnZfsBecomesTheVolumeOfTheFirstStart() throws IOException {
        ZfsCommand zfs = new ZfsCommand(Duration.ofSeconds(60));
        try {
            zfs.run(List.of("zpool", "list"));
        } catch (IOException missing) {
            Assumptions.abort("no ZFS here: " + missing.getMessage()
                    + "; infra/ci/prepare installs it (apt-get install zfs-fuse) and starts it");
        }
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "pools are made by root only");
        Path file = folder.resolve("pool");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(128L << 20);
        }
        String pool = "hfimport" + ProcessHandle.current().pid();
        zfs.run(List.of("zpool", "create", "-O", "mountpoint=none", pool, file.toString()));
        try {
            Optional<String> dataset = Optional.of(pool + "/{node}");
            importedDataIsTakenOver(storage(dataset), staged(Optional.of(pool + "/a")));
        } finally {
            zfs.runOnceFree(List.of("zpool", "destroy", pool));
        }
    }

    private void importedDataIsTakenOver(Storage storage, StagedVolume staged) throws IOException {
        Files.writeString(staged.open().resolve("row"), "kept");

        assertThat(storage.volumes().create(GUEST)).as("half of it").map(Problem::reason).get().asString().contains("an import of its data is running");

        staged.complete();
        assertThat(storage.volumes().create(GUEST)).as("first start").isEmpty();
        assertThat(storage.live(GUEST).resolve("row")).hasContent("kept");
        assertThat(staged.stage()).isEqualTo(StagedVolume.Stage.NOTHING);
        assertThat(storage.volumes().create(GUEST)).as("again, since the guard refused the first start").isEmpty();
        storage.volumes().started(GUEST);
        assertThat(storage.volumes().check(PROGRAM, false)).as("a later start").isEmpty();
        assertThat(storage.live(GUEST).resolve("row")).hasContent("kept");
        assertThat(storage.volumes().create(GUEST)).as("for another guest of that name")
                .map(Problem::reason).get().asString().contains("is not empty");
    }

    @Test
    void whatWasDiscardedIsGone() throws IOException {
        StagedVolume staged = staged(Optional.empty());
        Files.createDirectory(staged.open().resolve("sub"));
        staged.discard();

        assertThat(staged.stage()).isEqualTo(StagedVolume.Stage.NOTHING);
        assertThat(storage(Optional.empty()).volumes().create(GUEST)).isEmpty();
    }

    private StagedVolume staged(Optional<String> dataset) {
        return StagedVolume.of(new NodeFolder(folder.resolve("a")).volumes(), dataset, GUEST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredDataKeepsTheNewestSnapshotAsABranchIfNoVolumeHoldsIt(boolean isInPlace) throws IOException {
        Storage storage = storage(Optional.empty());
        storage.volumes().create(GUEST);
        Path row = Files.writeString(storage.live(GUEST).resolve("row"), "newer");
        storage.driver().snapshot(new SnapshotRequest(
                GUEST, 2, 7, "a", LIFE, () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofSeconds(30)));
        Files.delete(row);
        StagedVolume staged = staged(Optional.empty());
        Files.writeString(staged.open().resolve("row"), "restored");
        staged.complete();

        if (isInPlace) {
            Replacement replacement = new Replacement(storage.live(GUEST).getParent().getParent(), Optional.empty(), GUEST);
            replacement.order(3);
            replacement.carryOut(storage.driver(), null);
        } else {
            storage.volumes().create(GUEST);
        }

        assertThat(row).hasContent("restored");
        assertThat(storage.live(GUEST).resolveSibling("aside/before-restore/row")).hasContent("newer");
    }

    private Storage storage(Optional<String> dataset) throws IOException {
        return storage(folder, dataset);
    }

    static Storage storage(Path folder, Optional<String> dataset) throws IOException {
        ClusterConfig cluster = new ClusterConfig("test", "AAAAAAAAAAAAAAAAAAAAAA", new Net("127.77"),
                List.of("a", "b", "c"), "fast", Optional.empty(), dataset);
        return new Storage(new NodeConfig(cluster, "a"), new NodeFolder(folder.resolve("a")),
                SchemaIds.derived(SchemaCatalogue.load()));
    }
}
