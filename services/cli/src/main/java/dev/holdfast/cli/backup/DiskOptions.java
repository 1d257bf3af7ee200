package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.disk.Disk;
import dev.holdfast.backup.disk.DiskReader;
import dev.holdfast.cli.terminal.TransferProgress;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.operations.restore.Chosen;
import dev.holdfast.operations.restore.PathInBackup;
import dev.holdfast.operations.restore.Scratch;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Option;

/** Options for a path inside a machine's disk, and the way to it. */
final class DiskOptions {

    @Option(
            names = "--disk",
            paramLabel = "IMAGE",
            description = {
                "Look inside this disk image of the volume: ext2-4, FAT or NTFS. The whole image is fetched first."
            })
    private String disk;

    @Option(
            names = "--partition",
            paramLabel = "N",
            description = "Partition of that disk. Default: the only one with files")
    private Integer partition;

    @Option(
            names = "--scratch",
            paramLabel = "FOLDER",
            defaultValue = "/var/tmp",
            description = {"Where the image is kept meanwhile. Default: ${DEFAULT-VALUE}"})
    private Path scratch;

    /** Work with a file system. */
    @FunctionalInterface
    interface Look<T> {
        T at(DiskReader reader) throws BackupException, IOException, InterruptedException;
    }

    boolean isGiven() {
        if (disk == null && partition != null) {
            throw Failure.badInput("--partition needs --disk IMAGE");
        }
        return disk != null;
    }

    /** Fetches the image, and deletes it afterwards. */
    <T> T inside(Chosen backup, Screen screen, Look<T> look) throws BackupException, IOException, InterruptedException {
        String image = PathInBackup.of(disk).text();
        if (!Files.isDirectory(scratch)) {
            throw Failure.badInput("--scratch " + scratch + " is no folder");
        }
        try (Scratch work = new Scratch(scratch)) {
            screen.progress("Fetching the whole disk image %s into %s. It is deleted afterwards."
                    .formatted(PathInBackup.shown(image), scratch));
            Path file = work.folder().resolve("fetched");
            try (TransferProgress progress = new TransferProgress(screen)) {
                backup.archive().get(backup.contents(), image, file, progress);
            }
            DiskReader reader = Disk.open(
                            file, format(image, backup.contents().spec().machine()))
                    .reader(partition);
            reader.warnings().forEach(warning -> screen.progress("  warning: " + warning));
            return look.at(reader);
        }
    }

    /** The disks of a machine are raw, whatever their names. */
    private static Disk.Format format(String image, MachineSpec machine) {
        boolean isOfMachine = machine != null
                && machine.disks().stream()
                        .anyMatch(each -> PathInBackup.of(each.file()).text().equals(image));
        return !isOfMachine && image.toLowerCase(Locale.ROOT).endsWith(".qcow2") ? Disk.Format.QCOW2 : Disk.Format.RAW;
    }
}
