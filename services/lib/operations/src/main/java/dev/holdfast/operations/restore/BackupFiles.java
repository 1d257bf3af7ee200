package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.disk.Disk;
import dev.holdfast.backup.disk.DiskReader;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Lists and fetches single files of a backup.
 *
 * @param disk null for the files of the volume itself
 */
public record BackupFiles(InsideDisk disk, ProgressListener progress) {

    private static final int MOST = 200_000;

    /**
     * A file system inside a disk image of the volume.
     *
     * @param partition null for the only one with files
     * @param scratch where the image is kept meanwhile
     */
    public record InsideDisk(String image, Integer partition, Path scratch) {}

    /** What a tool does not say is null. */
    public record Name(String path, String kind, Long bytes, Integer mode, Instant modified) {
        public String octalMode() {
            return mode == null ? null : "%04o".formatted(mode & 07777);
        }
    }

    /** Sorted by path. Inside a disk it lists one folder only. */
    public List<Name> list(Chosen backup, PathInBackup wanted, boolean recursive)
            throws BackupException, IOException, InterruptedException {
        List<Name> names = new ArrayList<>();
        if (disk == null) {
            backup.archive().entries(backup.contents(), wanted.text(), recursive, each -> {
                if (names.size() == MOST) {
                    throw Failure.failed("there are more than " + MOST
                            + " names. List a folder further down, or restore with --to FOLDER");
                }
                names.add(new Name(each.path(), each.kind(), each.bytes(), each.mode(), each.modified()));
            });
        } else {
            try (ScratchFolder work = scratch()) {
                fetchDisk(backup, work)
                        .list(wanted.names())
                        .forEach(
                                each -> names.add(new Name(each.path(), each.kind(), each.bytes(), each.mode(), null)));
            }
        }
        names.sort(Comparator.comparing(Name::path));
        return names;
    }

    /** Returns the bytes written. */
    public long get(Chosen backup, PathInBackup wanted, RestoredFile file)
            throws BackupException, IOException, InterruptedException {
        if (disk == null) {
            try (ProgressListener.Transfer transfer = progress.transfer()) {
                return file.write(part -> backup.archive().get(backup.contents(), wanted.text(), part, transfer));
            }
        }
        try (ScratchFolder work = scratch()) {
            DiskReader reader = fetchDisk(backup, work);
            return file.write(part -> reader.copy(wanted.names(), part));
        }
    }

    /** Fills an empty folder with all files of a backup. */
    public static RestoreSite.Fetcher fetcher(ProgressListener progress) {
        return (backup, folder) -> {
            progress.accept("Restoring " + backup.guest() + " into " + folder);
            try (ProgressListener.Transfer transfer = progress.transfer()) {
                backup.archive().restore(backup.contents(), folder, transfer);
            }
            String[] devices = folder.toFile().list((_, name) -> name.endsWith(".zvol"));
            if (devices != null && devices.length > 0) {
                progress.accept("  warning: block devices come back as files: " + String.join(", ", devices)
                        + ". Create each zvol again, and copy its file into it with dd.");
            }
        };
    }

    private ScratchFolder scratch() throws IOException {
        if (!Files.isDirectory(disk.scratch())) {
            throw Failure.badInput("--scratch " + disk.scratch() + " is no folder");
        }
        return new ScratchFolder(disk.scratch());
    }

    private DiskReader fetchDisk(Chosen backup, ScratchFolder work)
            throws BackupException, IOException, InterruptedException {
        String image = PathInBackup.of(disk.image()).text();
        progress.accept("Fetching the whole disk image %s into %s. It is deleted afterwards."
                .formatted(PathInBackup.shown(image), disk.scratch()));
        Path file = work.folder().resolve("fetched");
        try (ProgressListener.Transfer transfer = progress.transfer()) {
            backup.archive().get(backup.contents(), image, file, transfer);
        }
        DiskReader reader = Disk.open(
                        file, format(image, backup.contents().spec().machine()))
                .reader(disk.partition());
        reader.warnings().forEach(warning -> progress.accept("  warning: " + warning));
        return reader;
    }

    /** The disks of a machine are raw, whatever their names. */
    private static Disk.Format format(String image, MachineSpec machine) {
        boolean isOfMachine = machine != null
                && machine.disks().stream()
                        .anyMatch(each -> PathInBackup.of(each.file()).text().equals(image));
        return !isOfMachine && image.toLowerCase(Locale.ROOT).endsWith(".qcow2") ? Disk.Format.QCOW2 : Disk.Format.RAW;
    }
}
