package dev.holdfast.replication.mirror;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.lookup.Lookups;
import dev.holdfast.qemu.command.Disks;
import dev.holdfast.qemu.command.Likeness;
import dev.holdfast.qemu.command.RunningDrives;
import dev.holdfast.qemu.command.Tpm;
import dev.holdfast.qemu.command.UefiFiles;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.MonitorDialog;
import dev.holdfast.replication.datapath.FirmwareFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of a machine on this node.
 *
 * @param address of its forwarded ports
 * @param isThere asks the guard for this very run: a later one has the same sockets
 */
record LocalMachine(
        StartGuest start, Path live, MachineSockets sockets, Supplier<String> address, BooleanSupplier isThere) {
    /** A command may wait for a write, and that for the log. */
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(1);

    Runner runner() {
        return new Runner(start.node(), start.incarnation(), start.epoch());
    }

    String volume() {
        return start.spec().storageName();
    }

    /** QEMU's name of each disk, by its file. */
    Map<String, String> disks() throws IOException {
        return new RunningDrives(start.spec().machine(), sockets).disks();
    }

    /** Whether a start of that guest would give the devices that it has now. */
    boolean hasDevicesOf(GuestState wanted) throws IOException {
        return new Likeness(sockets).fits(wanted.spec(), live, wanted.generationId(), Lookups.fresh())
                && !hasToGrow(wanted.spec());
    }

    /** Whether one of its disks is smaller than specified. */
    boolean hasToGrow(GuestSpec wanted) throws IOException {
        for (MachineDisk disk : wanted.machine() == null
                ? List.<MachineDisk>of()
                : wanted.machine().disks()) {
            boolean isOwn = disks().containsKey(Path.of(disk.file()).normalize().toString());
            Path file = live.resolve(disk.file());
            if (isOwn
                    && disk.sizeBytes() != null
                    && disk.sizeBytes() > Files.size(file)
                    && Disks.canHave(file, disk.sizeBytes())) {
                return true;
            }
        }
        return false;
    }

    /** QEMU opens a disk anew by its name when a mirror is attached or detached. */
    void requireSameDisks() throws IOException {
        new RunningDrives(start.spec().machine(), sockets).requireSameFiles(live);
    }

    /** Fails unless its folder can be listed, each disk opened for writing, and its firmware's files read. It changes nothing. */
    void requireSoundVolume() throws IOException {
        FileTree.children(live);
        requireSameDisks();
        for (String disk : disks().keySet()) {
            FileChannel.open(live.resolve(disk), StandardOpenOption.READ, StandardOpenOption.WRITE)
                    .close();
        }
        FirmwareFiles.requireReadable(live, start.spec().machine());
    }

    MonitorDialog monitor() throws IOException {
        MonitorDialog qemu = new MonitorDialog(sockets.mirror(), ANSWERS_WITHIN);
        if (!isThere.getAsBoolean()) {
            qemu.close();
            throw new IOException("the machine has ended");
        }
        return qemu;
    }

    /** Returns once every write that has begun is in its file: QEMU drains all drives before a transaction. */
    void drain() throws IOException {
        try (MonitorDialog qemu = new MonitorDialog(sockets.copies(), ANSWERS_WITHIN)) {
            qemu.ask("transaction", "{\"actions\":[]}");
        }
    }

    /** Size and time of each file of its volume that no mirror follows. */
    Map<Path, String> otherFiles() throws IOException {
        Set<String> mirrored = new HashSet<>(disks().keySet());
        mirrored.addAll(List.of(Tpm.FOLDER, UefiFiles.variablesOf(start.spec().machine()), ".zfs"));
        Map<Path, String> files = new HashMap<>();
        Deque<Path> left = new ArrayDeque<>(FileTree.children(live));
        for (Path file = left.poll(); file != null; file = left.poll()) {
            if (!mirrored.contains(live.relativize(file).toString())) {
                files.put(
                        file,
                        Files.readAttributes(file, "size,lastModifiedTime", LinkOption.NOFOLLOW_LINKS)
                                .toString());
                left.addAll(Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? FileTree.children(file) : List.of());
            }
        }
        return files;
    }
}
