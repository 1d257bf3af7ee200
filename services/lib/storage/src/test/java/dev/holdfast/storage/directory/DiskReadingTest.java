package dev.holdfast.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How much of a machine's disks is read after its stop, a reboot of its host, and a power cut. */
class DiskReadingTest {

    private static final int BLOCK = 64 << 10;
    private static final int DATA_BLOCKS = 16;

    @TempDir
    private Path folder;

    private Store store;
    private ChangeNotes notes;
    private long read;
    private long announced;

    @BeforeEach
    void takeTheFirstSnapshot() throws IOException {
        store = Store.open(folder);
        store.driver.create(Store.GUEST);
        notes = new ChangeNotes(new VolumeLayout(Store.GUEST, store.guestFolder()));
        for (int block = 0; block < DATA_BLOCKS; block++) {
            write("system.raw", block, 1);
            write("data.raw", block, 1);
        }
        snapshot(1);
    }

    @Test
    void aWholeReadingSaysHowMuchThereIsToRead() {
        assertThat(read).isEqualTo(2 * DATA_BLOCKS * BLOCK);
        assertThat(announced).isBetween(read, read + BLOCK);
    }

    @Test
    void afterAnOrderlyStopAndRebootsOnlyWhatWasWrittenIsRead() throws IOException {
        write("system.raw", 3, 2);
        stop("system.raw", 3);
        stop("data.raw");
        reboot();
        reboot();
        store.driver.machineStarts(Store.GUEST);

        assertThat(snapshot(2).changedBytes()).hasValue(BLOCK);
        assertThat(read).isEqualTo(BLOCK);
    }

    @Test
    void aWriteWhoseTimeAPowerCutHasLostIsFound() throws IOException {
        stop("system.raw");
        store.driver.machineStarts(Store.GUEST);
        writeAndLosePower("system.raw");
        store.driver.machineStarts(Store.GUEST);

        assertThat(snapshot(2).changedBytes()).hasValue(BLOCK);
    }

    @Test
    void aLaterOrderlyStopDoesNotReviveANoteFromBeforeAPowerCut() throws IOException {
        stop("data.raw");
        reboot();
        store.driver.machineStarts(Store.GUEST);
        writeAndLosePower("data.raw");
        store.driver.machineStarts(Store.GUEST);
        stop("system.raw");
        reboot();

        assertThat(snapshot(2).changedBytes()).hasValue(BLOCK);
        assertThat(read).as("all of that disk, and none of the other").isEqualTo(DATA_BLOCKS * BLOCK);
    }

    @Test
    void aWriteToTheDiskOfAStoppedMachineIsFound() throws IOException {
        stop("system.raw");
        reboot();
        write("system.raw", 5, 2);

        assertThat(snapshot(2).changedBytes()).hasValue(BLOCK);
    }

    @Test
    void aPromotedVolumeIsNotClosedBecauseAMissingOneWas() throws IOException {
        stop("system.raw");
        FileTree.delete(store.live());
        store.promote(2);
        writeAndLosePower("system.raw");

        assertThat(snapshot(3).changedBytes()).hasValue(BLOCK);
    }

    private void write(String disk, int block, int value) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(store.live().resolve(disk).toFile(), "rw")) {
            file.setLength(ImageWork.LARGE);
            file.seek((long) block * BLOCK);
            file.write(new byte[BLOCK]);
            file.seek((long) block * BLOCK);
            file.write(value);
        }
        // Two writes within a tick of the kernel's clock would have the same time.
        Files.setLastModifiedTime(store.live().resolve(disk), FileTime.fromMillis(1000L * block + value));
    }

    private void writeAndLosePower(String disk) throws IOException {
        FileTime before = Files.getLastModifiedTime(store.live().resolve(disk));
        write(disk, 7, 3);
        Files.setLastModifiedTime(store.live().resolve(disk), before);
        reboot();
    }

    private void stop(String disk, int... written) throws IOException {
        BitSet blocks = new BitSet();
        for (int block : written) {
            blocks.set(block);
        }
        store.driver.machineStopped(Store.GUEST, disk, Map.of("1-1", blocks));
    }

    /** All that names this boot names an earlier one from now on. */
    private void reboot() throws IOException {
        String boot =
                Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        String earlier = UUID.randomUUID().toString();
        for (Path file : FileTree.children(notes.layout().changes())) {
            Files.writeString(file, Files.readString(file).replace(boot, earlier));
            Files.move(file, file.resolveSibling(file.getFileName().toString().replace(boot, earlier)));
        }
        store = Store.open(folder);
    }

    private SnapshotOutcome.Taken snapshot(long epoch) {
        read = 0;
        announced = 0;
        return (SnapshotOutcome.Taken) store.driver.snapshot(new SnapshotRequest(
                Store.GUEST,
                epoch,
                1,
                "a",
                Store.LIFE,
                () -> Duration.ZERO,
                Pause.NOT_RUNNING,
                Duration.ofMinutes(1),
                new StoppedMachine(),
                (bytes, total) -> {
                    read = bytes;
                    announced = announced == 0 ? total : announced;
                }));
    }
}
