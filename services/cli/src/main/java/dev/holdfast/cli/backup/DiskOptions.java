package dev.holdfast.cli.backup;

import dev.holdfast.operations.restore.BackupFiles;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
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

    /** Null if no disk is named. */
    BackupFiles.InsideDisk chosen() {
        if (disk == null && partition != null) {
            throw Failure.badInput("--partition needs --disk IMAGE");
        }
        return disk == null ? null : new BackupFiles.InsideDisk(disk, partition, scratch);
    }
}
