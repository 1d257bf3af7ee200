package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Restores a backup into a folder, as {@code data} and {@code guest.yaml}. Both get their names only when all is whole. */
public final class RestoreToFolder {

    /** Inside the folder, which may be a mount point. */
    private static final String INCOMPLETE = "INCOMPLETE-RESTORE";

    private static final String DATA = "data";
    private static final String SPEC = "guest.yaml";

    private final Path folder;

    public RestoreToFolder(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    /** Refuses a folder that holds anything but what an interrupted restore left. */
    public void requireUsable() throws IOException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw Failure.badInput("--to " + folder + " is no folder. Name a new or empty one");
        }
        if (Files.isDirectory(folder)) {
            Set<String> ours = isInterrupted() ? Set.of(INCOMPLETE, SPEC, "lost+found") : Set.of("lost+found");
            try (var content = Files.list(folder)) {
                if (content.anyMatch(each -> !ours.contains(each.getFileName().toString()))) {
                    throw Failure.badInput("--to " + folder + " is not empty. Name a new or empty folder");
                }
            }
        }
    }

    private boolean isInterrupted() {
        return Files.isDirectory(folder.resolve(INCOMPLETE), LinkOption.NOFOLLOW_LINKS);
    }

    /** Nothing is written for a check. */
    public RestoreResult run(Chosen backup, RestoreSite.Fetcher fetcher, boolean check)
            throws BackupException, IOException, InterruptedException {
        requireUsable();
        if (check) {
            return new RestoreResult(
                    RestoreResult.Result.PLANNED,
                    backup,
                    backup.guest(),
                    null,
                    "%s would be written to %s. Nothing was changed.".formatted(backup.guest(), folder),
                    List.of());
        }
        Path work = folder.resolve(INCOMPLETE);
        Files.createDirectories(folder.getParent());
        Files.createDirectories(work, PosixFilePermissions.asFileAttribute(StagedVolume.OWN));
        try (FileChannel lock =
                FileChannel.open(work.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw Failure.failed("another restore into " + folder + " is under way");
            }
            fill(work, backup, fetcher);
            FileTree.delete(work);
        }
        Durable.sync(folder);
        return new RestoreResult(
                RestoreResult.Result.WRITTEN,
                backup,
                backup.guest(),
                null,
                "%s is restored from %s.%nData: %s%nSpecification: %s"
                        .formatted(backup.guest(), backup.named(), folder.resolve(DATA), folder.resolve(SPEC)),
                List.of());
    }

    private void fill(Path work, Chosen backup, RestoreSite.Fetcher fetcher)
            throws BackupException, IOException, InterruptedException {
        Path data = work.resolve(DATA);
        Path spec = folder.resolve(SPEC);
        Files.deleteIfExists(spec);
        if (Files.exists(data, LinkOption.NOFOLLOW_LINKS)) {
            FileTree.delete(data);
        }
        try {
            fetcher.fetch(backup, Files.createDirectory(data, PosixFilePermissions.asFileAttribute(StagedVolume.OWN)));
        } catch (BackupException failed) {
            FileTree.delete(work);
            throw failed;
        }
        // It may hold passwords.
        Files.createFile(spec, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Durable.sync(
                Files.writeString(spec, GuestSpecText.yaml(backup.contents().spec())));
        Files.move(data, folder.resolve(DATA), StandardCopyOption.ATOMIC_MOVE);
    }
}
