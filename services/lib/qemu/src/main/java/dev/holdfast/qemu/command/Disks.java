package dev.holdfast.qemu.command;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineDisk.Kind;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.host.file.Durable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** The files of a virtual machine's disks, before it is started. */
public final class Disks {

    /** QEMU locks single bytes from here on, one for each thing that it does with an image (block/file-posix.c). */
    private static final long FIRST_LOCKED_BYTE = 100;
    private static final long LOCKED_BYTES = 200;

    /** What images that people have begin with. */
    private static final Map<String, String> FOREIGN = Map.of(
            "QFI\u00fb", "qcow2", "KDMV", "vmdk", "# Disk DescriptorFile", "vmdk", "vhdxfile", "vhdx", "conectix", "vhd",
            "<<< ", "vdi");

    private final Path volume;

    /** @param volume the guest's live volume */
    public Disks(Path volume) {
        this.volume = volume;
    }

    /** Makes the empty ones that the specification gives a size, grows smaller ones, and refuses a machine that could not run with its disks. */
    public void prepare(MachineSpec machine) throws IOException {
        for (MachineDisk disk : machine.disks()) {
            Path file = volume.resolve(disk.file());
            if (disk.kind() == Kind.DISK && disk.sizeBytes() != null && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                make(file, disk.sizeBytes());
            }
            look(disk, file);
            if (disk.sizeBytes() != null && Files.size(file) < disk.sizeBytes() && canHave(file, disk.sizeBytes())) {
                grow(file, disk.sizeBytes());
            }
        }
    }

    /** Whether the file system of that file allows that size; true if the file cannot be opened. ext4, for one, ends at 16 TiB. */
    public static boolean canHave(Path file, long bytes) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return canSeek(channel, bytes);
        } catch (IOException unknown) {
            return true;
        }
    }

    /** lseek(2) refuses an offset beyond the largest file, and changes nothing. */
    private static boolean canSeek(FileChannel channel, long offset) {
        try {
            channel.position(offset);
            return true;
        } catch (IOException tooLarge) {
            return false;
        }
    }

    /** Says whether a snapshot holds a disk, by its file. */
    public interface Snapshots {

        boolean hold(String file) throws IOException;
    }

    /**
     * Refuses a disk that a person has brought in another format. One that a snapshot holds has been in use, so its first bytes are
     * the guest's own and decide nothing: QEMU is told that it is raw.
     */
    public void requireRaw(MachineSpec machine, Snapshots snapshots) throws IOException {
        for (MachineDisk disk : machine.disks()) {
            Path file = volume.resolve(disk.file());
            boolean isDisk = disk.kind() == Kind.DISK && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
            String format = isDisk ? foreignFormat(file) : null;
            if (format != null && !snapshots.hold(Path.of(disk.file()).normalize().toString())) {
                throw new IOException("disks: %s is a %s image, and must be raw: qemu-img convert -f %2$s -O raw %1$s NEW, or 'holdfast guest import'"
                        .formatted(file, format));
            }
        }
    }

    /** As {@link #prepare}, but makes none: a backup that lacks a disk must not start with an empty one. */
    void checkRestored(MachineSpec machine) throws IOException {
        for (MachineDisk disk : machine.disks()) {
            Path file = volume.resolve(disk.file());
            if (disk.kind() == Kind.DISK && !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException(disk.file() + " is not in the backup");
            }
            look(disk, file);
        }
    }

    private static void make(Path file, long size) throws IOException {
        Files.createDirectories(file.getParent());
        Path whole = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(whole);
        try (RandomAccessFile empty = new RandomAccessFile(whole.toFile(), "rw")) {
            // No block of it is taken before the machine writes it.
            empty.setLength(size);
        }
        Durable.sync(whole);
        Durable.rename(whole, file);
    }

    private static void grow(Path file, long size) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.setLength(size);
        }
    }

    private void look(MachineDisk disk, Path file) throws IOException {
        if (disk.kind() == Kind.CDROM) {
            return;
        }
        if (!Files.exists(file)) {
            throw new IOException("disks: there is no " + file
                    + ": give 'size' for an empty disk, or bring one with 'holdfast guest import'");
        }
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || !file.toRealPath().startsWith(volume.toRealPath())) {
            throw new IOException("disks: " + file + " is not a file in the guest's data folder: copy the disk into it");
        }
        if (isLocked(file)) {
            throw new IOException("disks: another QEMU has " + file + " open: stop it first ('fuser " + file + "' shows it)");
        }
    }

    private static String foreignFormat(Path file) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(32);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.read(head, 0);
        }
        String beginning = new String(head.array(), StandardCharsets.ISO_8859_1);
        return FOREIGN.entrySet().stream()
                .filter(each -> beginning.startsWith(each.getKey())).map(Map.Entry::getValue).findFirst().orElse(null);
    }

    private static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock(FIRST_LOCKED_BYTE, LOCKED_BYTES, false)) {
            return lock == null;
        }
    }

    /** Gives them to the user that the machine runs as; those inside alone, and never through a link. */
    void own(MachineSpec machine, UefiFiles firmware, long user, long group) throws IOException {
        List<Path> files = machine.disks().stream()
                .filter(disk -> disk.kind() == Kind.DISK
                        || !disk.file().contains("/") && Files.isRegularFile(volume.resolve(disk.file()), LinkOption.NOFOLLOW_LINKS))
                .map(disk -> volume.resolve(disk.file())).toList();
        give(volume, user, group);
        for (Path file : files) {
            for (Path each = file; !each.equals(volume); each = each.getParent()) {
                give(each, user, group);
            }
        }
        if (firmware != null) {
            give(firmware.variables(), user, group);
        }
        if (machine.tpm()) {
            Tpm.own(volume, user, group);
        }
    }

    static void give(Path path, long user, long group) throws IOException {
        Files.setAttribute(path, "unix:gid", (int) group, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:uid", (int) user, LinkOption.NOFOLLOW_LINKS);
    }
}
