package dev.holdfast.node.service;

import static dev.holdfast.node.service.StorageTest.PROGRAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.recovery.facts.GuestVolumes.Problem;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start finds of a guest that has run before. */
class DamagedStorageTest {

    private static final String GUEST = "shop";
    private static final Incarnation LIFE = new Incarnation(1, 1);
    private static final String TPM = "tpm/tpm2-00.permall";
    private static final GuestSpec MACHINE = PROGRAM.toBuilder()
            .set(GuestSpec::command, List.of())
            .set(
                    GuestSpec::machine,
                    MachineSpec.builder()
                            .set(MachineSpec::memoryBytes, 256L << 20)
                            .set(MachineSpec::firmware, MachineSpec.Firmware.UEFI)
                            .set(MachineSpec::tpm, true)
                            .set(
                                    MachineSpec::disks,
                                    Stream.of("system.raw", "data.raw")
                                            .map(file -> MachineDisk.builder()
                                                    .set(MachineDisk::file, file)
                                                    .build())
                                            .toList())
                            .build())
            .build();

    @TempDir
    private Path folder;

    private final ZfsCommand zfs = new ZfsCommand(Duration.ofSeconds(60));
    private Storage storage;
    private Path live;
    private String pool;
    private Path mounted;

    @AfterEach
    void end() throws IOException {
        if (pool != null) {
            zfs.runOnceFree(List.of("zpool", "destroy", pool));
        }
        if (mounted != null) {
            run("umount", mounted.toString());
        }
    }

    @Test
    void aMissingVolumeIsDamageUnlessNothingWasEverHere() throws IOException {
        given("row");
        snapshot(1);
        Files.move(live, live.resolveSibling("x"));

        assertDamage(PROGRAM, "there is no live volume at " + live);
        assertThat(storage.volumes().holdsData(GUEST)).isFalse();
        assertThat(storage.volumes()
                        .check(PROGRAM.with(GuestSpec::name, "other"), false)
                        .map(Problem::kind))
                .contains(Problem.Kind.NOTHING_THERE);

        Files.move(live.resolveSibling("x"), live);
        assertThat(storage.volumes().check(PROGRAM, true)).isEmpty();
        assertThat(storage.volumes().holdsData(GUEST)).isTrue();
        assertThat(FileTree.children(live)).containsExactly(live.resolve("row"));
    }

    @Test
    void anEmptyVolumeIsDamageIfItsNewestSnapshotHasFiles() throws IOException {
        given();
        snapshot(1);
        assertThat(storage.volumes().check(PROGRAM, true))
                .as("it never had any")
                .isEmpty();
        write("row");
        snapshot(2);

        Files.delete(live.resolve("row"));
        Files.createDirectory(live.resolve("lost+found"));

        assertDamage(PROGRAM, live + " is empty, but its newest snapshot has files");
        assertThat(storage.volumes().holdsData(GUEST)).isFalse();
    }

    @Test
    void anEmptyVolumeWithoutSnapshotsIsDamageIfThereAreReplicas() throws IOException {
        given();

        assertThat(storage.volumes().check(PROGRAM, false)).isEmpty();
        assertDamage(PROGRAM, live + " is empty, and its snapshots there are gone");
    }

    @Test
    void whatAProgramLeftEmptyIsNoDamageUntilALaterRunHasFiles() throws IOException {
        given("pid");
        snapshot(1);
        Files.delete(live.resolve("pid"));
        storage.volumes().acceptIfEmpty(GUEST, 1);
        assertThat(storage.volumes().check(PROGRAM, true)).isEmpty();

        write("row");
        snapshot(2);
        Files.delete(live.resolve("row"));

        assertDamage(PROGRAM, live + " is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.raw", "uefi-variables.fd", TPM})
    void aFileOfAMachineMayBeMadeOnlyIfItsNewestSnapshotLacksIt(String file) throws IOException {
        given("system.raw");
        snapshot(1);
        assertThat(storage.volumes().check(MACHINE, true))
                .as("it was just added")
                .isEmpty();
        write(file);
        snapshot(2);

        Files.writeString(live.resolve(file), "");
        assertDamage(MACHINE, live.resolve(file) + " is empty, but its newest snapshot holds it");
        Files.delete(live.resolve(file));
        assertDamage(MACHINE, live.resolve(file) + " is missing");
        Files.createDirectory(live.resolve(file));
        assertDamage(MACHINE, live.resolve(file) + " is not a file");
    }

    @Test
    void aRollbackKeepsWhatWasAddedSinceAndSaysSo() throws IOException {
        given();
        rollsBackPastANewDisk();
    }

    private void rollsBackPastANewDisk() throws IOException {
        Files.writeString(live.resolve("system.raw"), "before");
        String snapshot = snapshot(1);
        Stream.of("system.raw", "data.raw", TPM).forEach(this::write);
        snapshot(2);

        assertThat(storage.volumes().checkRollback(MACHINE, snapshot))
                .endsWith("keep their present data: data.raw, " + TPM);
        storage.volumes().rollBack(rollback(MACHINE, snapshot));

        assertThat(live.resolve("system.raw")).hasContent("before");
        assertThat(live.resolve("data.raw")).hasContent("data.raw");
        assertThat(live.resolve(TPM)).hasContent(TPM);
        assertThat(live.resolveSibling("aside/before-rollback/data.raw")).hasContent("data.raw");
        assertThat(storage.volumes().check(MACHINE, true)).isEmpty();
    }

    @Test
    void aStartGoesOnWithTheCopyThatARollbackDidNotFinish() throws IOException {
        given("system.raw");
        Path obstacle = Files.createDirectories(live.resolve("data.raw.new/in-the-way"));
        String snapshot = snapshot(1);
        write("data.raw");
        assertThatThrownBy(() -> storage.volumes().rollBack(rollback(MACHINE, snapshot)))
                .isInstanceOf(IOException.class);
        Files.delete(obstacle);

        storage.volumes().replace(MACHINE, null);

        assertThat(live.resolve("data.raw")).hasContent("data.raw");
    }

    @Test
    void aRollbackToAnEmptySnapshotIsNoDamage() throws IOException {
        given();
        String snapshot = snapshot(1);
        write("row");
        snapshot(2);

        storage.volumes().rollBack(rollback(PROGRAM, snapshot));

        assertThat(live).isEmptyDirectory();
        assertThat(storage.volumes().check(PROGRAM, true)).isEmpty();
    }

    @Test
    void aRestoreInPlaceKeepsADiskThatTheBackupLacks() throws IOException {
        given("system.raw", "data.raw");
        Path volumes = live.getParent().getParent();
        StagedVolume staged = StagedVolume.of(volumes, Optional.empty(), GUEST);
        Files.writeString(staged.open().resolve("system.raw"), "restored");
        staged.complete();
        new Replacement(volumes, Optional.empty(), GUEST).order(3);

        storage.volumes().replace(MACHINE, null);

        assertThat(live.resolve("system.raw")).hasContent("restored");
        assertThat(live.resolve("data.raw")).hasContent("data.raw");
    }

    @Test
    @Tag("long")
    void aSmallFileSystemRefusesARollbackAndIsDamageWhenFullOrReadOnly() throws IOException {
        Path volumes = Files.createDirectories(folder.resolve("a/volumes"));
        Assumptions.assumeTrue(
                Command.of("mount", "-t", "tmpfs", "-o", "size=8m", "holdfast-test", volumes.toString())
                        .attempt()
                        .succeeded(),
                "only root mounts");
        mounted = volumes;
        given();
        Files.writeString(live.resolve("row"), "x".repeat(2 << 20));
        String snapshot = snapshot(1);
        assertThat(storage.volumes().checkRollback(PROGRAM, snapshot)).isEqualTo("There is room for the rollback");
        Files.write(live.resolve("newer"), new byte[3 << 20]);
        assertThatThrownBy(() -> storage.volumes().checkRollback(PROGRAM, snapshot))
                .hasMessageContaining("needs 2MiB");

        assertThatThrownBy(() -> Files.write(live.resolve("more"), new byte[8 << 20]))
                .isInstanceOf(IOException.class);
        assertDamage(PROGRAM, live + " cannot be written: No space left");
        assertDamage(MACHINE, "the file system of " + live + " is full");

        Files.delete(live.resolve("more"));
        run("mount", "-o", "remount,ro", volumes.toString());
        assertDamage(PROGRAM, live + " cannot be written: Read-only file system");
    }

    @Test
    @Tag("long")
    void onZfsARollbackKeepsANewDiskAndWhatIsGoneOrUnmountedIsDamage() throws IOException {
        Assumptions.assumeTrue(
                Command.of("zpool", "list").attempt().succeeded(), "no ZFS here; infra/ci/prepare starts it");
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("pool").toFile(), "rw")) {
            sparse.setLength(128L << 20);
        }
        String name = "hfdamage" + ProcessHandle.current().pid();
        run(
                "zpool",
                "create",
                "-O",
                "mountpoint=none",
                name,
                folder.resolve("pool").toString());
        pool = name;
        given();
        rollsBackPastANewDisk();
        snapshot(4);

        Files.delete(live.resolve("data.raw"));
        assertDamage(MACHINE, live.resolve("data.raw") + " is missing");
        FileTree.children(live).forEach(FileTree::discard);
        assertDamage(PROGRAM, live + " is empty");
        zfs.runOnceFree(List.of("zfs", "unmount", pool + "/a/shop/live"));
        assertDamage(PROGRAM, pool + "/a/shop/live is not mounted");
    }

    private void assertDamage(GuestSpec guest, String reason) throws IOException {
        Problem problem = storage.volumes().check(guest, true).orElseThrow();
        assertThat(problem.reason()).startsWith(reason);
        assertThat(problem.kind()).isEqualTo(Problem.Kind.DAMAGED);
    }

    private static StartGuest rollback(GuestSpec guest, String snapshot) {
        return new StartGuest(
                GUEST, 3, "a", LIFE, false, guest, new VolumeReplacement("s", "label", 2, snapshot), null, null);
    }

    private void given(String... files) throws IOException {
        storage = StorageTest.storage(folder, Optional.ofNullable(pool).map(name -> name + "/{node}"));
        storage.volumes().create(GUEST);
        storage.volumes().started(GUEST);
        live = storage.live(GUEST);
        Stream.of(files).forEach(this::write);
    }

    /** With its name as its content. */
    private void write(String file) {
        try {
            Files.createDirectories(live.resolve(file).getParent());
            Files.writeString(live.resolve(file), file);
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private String snapshot(long epoch) {
        SnapshotOutcome outcome = storage.driver()
                .snapshot(new SnapshotRequest(
                        GUEST, epoch, 1, "a", LIFE, () -> Duration.ZERO, Pause.NOT_RUNNING, Duration.ofSeconds(30)));
        assertThat(outcome).isInstanceOf(SnapshotOutcome.Taken.class);
        return ((SnapshotOutcome.Taken) outcome).snapshot().id();
    }

    private static void run(String... command) throws IOException {
        Command.Result result = Command.of(command).withErrors().run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }
}
