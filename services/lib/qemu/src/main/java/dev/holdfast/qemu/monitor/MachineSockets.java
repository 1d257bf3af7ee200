package dev.holdfast.qemu.monitor;

import dev.holdfast.host.file.SocketFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32;

/**
 * Where a running virtual machine is spoken with. In the node's run folder, never in its volume: that is copied.
 *
 * @param folder of these sockets alone
 */
public record MachineSockets(Path folder) {

    /** What fits into sun_path with its closing zero (unix(7)). */
    private static final int LONGEST_PATH = 107;

    private static final int LONGEST_NAME = 16;

    /** Those of a guest of this node. */
    public static MachineSockets of(Path runFolder, String guest) {
        return new MachineSockets(runFolder.toAbsolutePath().resolve("vm").resolve(shortName(guest)));
    }

    private static String shortName(String guest) {
        if (guest.length() <= LONGEST_NAME) {
            return guest;
        }
        CRC32 sum = new CRC32();
        sum.update(guest.getBytes(StandardCharsets.UTF_8));
        // No guest may be called so: an underscore is in no name.
        return guest.substring(0, LONGEST_NAME - 9) + "_%08x".formatted(sum.getValue());
    }

    /** QMP, for this node alone: QEMU serves one client at a time on each. */
    public Path monitor() {
        return folder.resolve("qmp");
    }

    /** QMP, for people. */
    public Path people() {
        return folder.resolve("qmp2");
    }

    /** QMP, for whoever copies its disks. Machines that an earlier release started have none. */
    public Path copies() {
        return folder.resolve("qmp3");
    }

    /** The guest agent. */
    public Path agent() {
        return folder.resolve("agent");
    }

    /** Its TPM, for QEMU alone. */
    public Path tpm() {
        return folder.resolve("tpm");
    }

    /** Its first serial line. */
    public Path serial() {
        return folder.resolve("serial");
    }

    /** Its screen, by VNC. */
    public Path screen() {
        return folder.resolve("vnc");
    }

    /** Where its memory leaves it, or comes back to it. */
    public Path memory() {
        return folder.resolve("memory");
    }

    /** Whether the kernel takes paths as long as these. */
    public boolean fit() {
        return serial().toString().getBytes(StandardCharsets.UTF_8).length <= LONGEST_PATH;
    }

    /** Where QEMU gives out its dirty bitmaps before it ends. */
    public Path bitmaps() {
        return folder.resolve("nbd");
    }

    /** Has the inode of each disk that QEMU has opened. */
    public Path openedDisks() {
        return beside(".inodes");
    }

    /** Names the disks that were added while it runs. Outside the folder, which the machine's user may write to. */
    public Path addedDisks() {
        return beside(".disks");
    }

    /** QMP, for its mirror and its live migration. Machines that an earlier release started have none. */
    public Path mirror() {
        return folder.resolve("qmp4");
    }

    /** Where QEMU sends a copy of each write. It exists as long as QEMU may do that. Running supervisors know this path. */
    public Path relay() {
        return folder.resolve("relay");
    }

    /** Holds a hash of its devices. */
    public Path likeness() {
        return beside(".likeness");
    }

    /** Holds what that hash is of. Machines that an earlier release started have none. */
    public Path devices() {
        return beside(".devices");
    }

    /** Exists once this run must never go on, because its target may. */
    public Path handedOver() {
        return beside(".left");
    }

    /** Exists once this run has all the memory of its source. */
    public Path loaded() {
        return beside(".loaded");
    }

    /** Exists once the source of this run has ended. */
    public Path arrived() {
        return beside(".arrived");
    }

    /** Locks its volume against starts, for writes from another node; null if it is locked. */
    public FileChannel lockVolume() throws IOException {
        Files.createDirectories(folder.getParent());
        FileChannel file = FileChannel.open(beside(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (file.tryLock() != null) {
                return file;
            }
        } catch (OverlappingFileLockException byThisProcess) {
            // As if by another one.
        }
        file.close();
        return null;
    }

    /** Listens on one of these for QEMU, which may run as another user, whose folder this is. */
    public ServerSocketChannel listen(Path socket) throws IOException {
        return SocketFile.listen(socket);
    }

    private Path beside(String suffix) {
        return folder.resolveSibling(folder.getFileName() + suffix);
    }
}
