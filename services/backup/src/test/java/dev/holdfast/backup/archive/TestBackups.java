package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Makes small backups for tests, as a node with a directory volume does. */
public final class TestBackups {

    public static final Instant DATA_AT = Instant.parse("2026-03-01T02:00:00Z");

    private TestBackups() {}

    /**
     * Backs a copy of a folder up as the guest's volume. The target must have its catalogue.
     *
     * @param scratch where the volume and restic's work folder are made
     */
    public static Backup make(Target target, GuestSpec spec, Path files, Path scratch)
            throws IOException, BackupException, InterruptedException {
        return make(target, job(spec, null), files, scratch);
    }

    public static Backup make(Target target, Archive.Job job, Path files, Path scratch)
            throws IOException, BackupException, InterruptedException {
        String guest = job.spec().name();
        Path own = Files.createTempDirectory(Files.createDirectories(scratch), "backup");
        VolumeDriver driver = DirectoryDriver.open(own.resolve("volumes"));
        driver.create(guest);
        if (new ProcessBuilder("cp", "-a", files + "/.", driver.livePath(guest).toString())
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot copy " + files);
        }
        try (ReadableSnapshot source = driver.read(guest, snapshot(driver, guest, 1))) {
            return new Archive(target, guest, own.resolve("work")).make(source, job, Progress.NONE);
        }
    }

    /** Of the cluster {@code clinic}, by its node {@code b}. */
    public static Archive.Job job(GuestSpec spec, String parent) {
        return new Archive.Job(spec, "clinic", "clinic-id", Map.of("a", "127.0.0.1"), "b", DATA_AT, parent, false);
    }

    /** Takes a snapshot of the guest's live volume, and gives its id. */
    public static String snapshot(VolumeDriver driver, String guest, long sequence) {
        SnapshotOutcome outcome = driver.snapshot(new SnapshotRequest(
                guest,
                1,
                sequence,
                "a",
                new Incarnation(1, 1),
                () -> Duration.ofSeconds(sequence),
                Pause.NOT_RUNNING,
                Duration.ofHours(1),
                null));
        if (outcome instanceof SnapshotOutcome.Taken taken) {
            return taken.snapshot().id();
        }
        throw new AssertionError(outcome);
    }
}
