package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** A copy of a machine's disk, in a folder that nothing else uses. */
public final class Disk {

    private static final String RAW = "disk.raw";
    private static final long EXTERNAL_DATA_FILE = 1L << 2;

    private final RawImage image;
    private final List<Partition> partitions;

    /** The caller says which it is: a machine can write any header into its raw disk. */
    public enum Format {
        RAW,
        QCOW2
    }

    private Disk(RawImage image) throws IOException {
        this.image = image;
        this.partitions = Partitions.of(image);
    }

    /** Takes the file over, and writes others beside it. The caller deletes the folder. */
    public static Disk open(Path file, Format format) throws IOException, InterruptedException {
        Path raw = file.toAbsolutePath().resolveSibling(RAW);
        if (format == Format.RAW) {
            Files.move(file, raw);
        } else {
            requireWholeQcow2(new RawImage(file));
            DiskTool qemu = DiskTool.named("qemu-img", "qemu-utils", raw.getParent());
            qemu.run(List.of("convert", "-f", "qcow2", "-O", "raw", "./" + file.getFileName(), RAW), qemu.textFile());
            Files.delete(file);
        }
        return new Disk(new RawImage(raw));
    }

    /** One that names another file would have QEMU read any file of this machine. See docs/interop/qcow2.txt of QEMU. */
    private static void requireWholeQcow2(RawImage image) throws IOException {
        if (!image.holds(0, "QFI\u00fb")) {
            throw new DiskException("the disk is named like a qcow2 image, but is none");
        }
        ByteBuffer header = image.read(0, 80).order(ByteOrder.BIG_ENDIAN);
        if (header.getLong(8) != 0 || header.getInt(4) >= 3 && (header.getLong(72) & EXTERNAL_DATA_FILE) != 0) {
            throw new DiskException(
                    "the image needs another file (a backing file or a data file), and such files are not opened. "
                            + "Restore all files with 'backup restore --to FOLDER'");
        }
    }

    public List<Partition> partitions() {
        return partitions;
    }

    /** The file system in that partition; for null in the only one that holds files. */
    public DiskReader reader(Integer number) throws IOException {
        Partition partition = partition(number);
        return switch (partition.content()) {
            case EXT -> new ExtReader(image, partition);
            case FAT -> new FatReader(image, partition);
            case NTFS -> new NtfsReader(image, partition);
            case XFS, BTRFS, LVM, ENCRYPTED, SWAP, UNKNOWN ->
                throw new DiskException("partition %d is %s; only ext2-4, FAT and NTFS are read here. "
                                .formatted(
                                        partition.number(), partition.content().label())
                        + "Fetch the image with 'backup get GUEST DISK', run 'apt-get install guestfish', and open it with "
                        + "'guestfish --ro --format=raw -a DISK -i'");
        };
    }

    private Partition partition(Integer number) throws DiskException {
        List<Partition> meant = partitions.stream()
                .filter(each -> number == null
                        ? partitions.size() == 1 || each.content().hasFiles()
                        : each.number() == number)
                .toList();
        if (meant.size() == 1) {
            return meant.getFirst();
        }
        throw new DiskException((number == null
                        ? "choose a partition with --partition N"
                        : "there is no partition " + number)
                + ". The disk has: "
                + partitions.stream()
                        .map(each -> "%d (%s, %d MiB)"
                                .formatted(each.number(), each.content().label(), each.bytes() >> 20))
                        .collect(Collectors.joining(", ")));
    }
}
