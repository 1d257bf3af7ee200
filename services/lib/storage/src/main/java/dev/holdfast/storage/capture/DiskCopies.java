package dev.holdfast.storage.capture;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Names;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.storage.capture.Capture.Change;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.TrackedDisks;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The disks of a running machine as they are at one moment, for one snapshot. The machine copies what changed of them into
 * images in a folder through which its user may pass; they are read from there, and gone when this is closed.
 */
public final class DiskCopies implements AutoCloseable {

    /** For what is written between a look at the disks and the moment, and for the tables of an image. */
    private static final long SLACK = 16L << 20;

    /** Stays free: the node's log may be on the same file system. */
    private static final long RESERVE = 512L << 20;

    private final VolumeLayout layout;
    private final RunningDisks.Copying machine;
    /** What the machine calls each disk, by its path here. */
    private final Map<String, String> names = new LinkedHashMap<>();
    /** Those that go to the image store, through {@link #readChanges}. */
    private final Set<String> stored;
    private final Map<String, Disk> disks = new HashMap<>();
    private final Map<String, Scratch> images = new HashMap<>();

    /**
     * @param file as it was when the copy was prepared
     * @param whole whether all of it is copied, and not only what was written since the reference
     */
    private record Disk(LiveFile file, Path image, boolean whole) {}

    private DiskCopies(VolumeLayout layout, List<String> names, Set<String> stored, RunningDisks.Copying machine) {
        this.stored = stored;
        this.layout = layout;
        this.machine = machine;
        names.forEach(name -> this.names.put(Names.of(name.getBytes(StandardCharsets.UTF_8)), name));
    }

    /**
     * @param running the disks of the guest; null if it is no running machine
     * @param base the newest snapshot here; null for none
     * @param since for each disk that goes to the image store, the mark from which on its changes are copied
     * @return empty if all has to be read while the guest stands still
     */
    public static Optional<DiskCopies> of(VolumeLayout layout, RunningDisks running, Snapshot base, Map<String, String> since)
            throws IOException {
        if (running == null || running.files().isEmpty()) {
            return Optional.empty();
        }
        return (running instanceof TrackedDisks tracked ? tracked.open(base, since) : running.open(base))
                .map(machine -> new DiskCopies(layout, running.files(), since.keySet(), machine));
    }

    /** All files that the machine does not copy. */
    public LiveTree without(LiveTree tree) {
        return tree.without(names.keySet());
    }

    /**
     * Makes all ready for {@link #begin}.
     *
     * @param tree the volume, a moment ago
     * @param reference the newest snapshot
     * @throws Failure.NoSpace if there is no room for them: then nothing has been taken from the machine
     */
    public void prepare(LiveTree tree, Reference reference) throws IOException {
        FileTree.delete(layout.disks());
        Durable.createDirectory(layout.disks());
        // Whatever the umask is: the machine's user passes through it to its image, and sees no others.
        Files.setPosixFilePermissions(layout.disks(), PosixFilePermissions.fromString("rwx--x--x"));
        Map<String, Long> room = new HashMap<>();
        for (String path : names.keySet()) {
            LiveFile file = tree.files().get(path);
            if (file == null) {
                throw new IOException("the disk '" + Names.readable(path) + "' must be a file in the volume, without hard links");
            }
            boolean hasBase = stored.contains(path) || reference.file(path).filter(earlier -> earlier.size() == file.size()).isPresent();
            OptionalLong written = hasBase ? machine.written(names.get(path)) : OptionalLong.empty();
            if (written.isEmpty() && stored.contains(path)) {
                throw new IOException("the machine was restarted while its disks were copied");
            }
            disks.put(path, new Disk(file, layout.disks().resolve("disk" + disks.size()), written.isEmpty()));
            // Each 512 MiB of the disk in which anything is written need a table of one block.
            long tables = Math.min(written.orElse(Long.MAX_VALUE), file.size() / (Blocks.BLOCK / Long.BYTES));
            room.put(path, SLACK + tables + most(written.orElse(Long.MAX_VALUE), path, file.size()));
        }
        // The images stay until the snapshot is built beside them.
        requireRoom(2 * room.values().stream().mapToLong(Long::longValue).sum());
        for (String path : names.keySet()) {
            prepare(names.get(path), disks.get(path), room.get(path));
        }
    }

    /** As much as can be copied: what was discarded counts as written, but takes no room. */
    private long most(long written, String path, long size) throws IOException {
        if (written <= SLACK) {
            return written;
        }
        long held = 0;
        try (LiveInput input = LiveInput.open(layout.live(), path)) {
            for (long at = input.nextData(0); at < size && held < written; at = input.nextData((at / Blocks.BLOCK + 1) * Blocks.BLOCK)) {
                held += Blocks.BLOCK;
            }
        }
        return Math.min(written, held);
    }

    private void requireRoom(long bytes) throws IOException {
        long free = Files.getFileStore(layout.disks()).getUsableSpace();
        if (free - RESERVE < bytes) {
            throw new Failure.NoSpace(("copying the machine's disks takes %s for a while, and %s are free on the file system of %s: "
                    + "make room there, or keep its volumes on ZFS").formatted(
                    ByteSizeText.of(bytes >> 20 << 20), ByteSizeText.of(free >> 20 << 20), layout.folder()));
        }
    }

    /**
     * The room is taken before the machine writes to the image. Before it overwrites a block of its disk, QEMU copies that
     * block, and if it cannot, the machine's own write fails.
     */
    private void prepare(String name, Disk disk, long bytes) throws IOException {
        DiskImage.create(disk.image(), disk.file().size());
        try (FileCalls calls = new FileCalls()) {
            calls.reserve(LiveInput.absolute(disk.image()), bytes);
        }
        if (NativeCalls.effectiveUser() == 0) {
            // The machine runs as whoever its disk belongs to.
            Files.setAttribute(disk.image(), "unix:gid", disk.file().attributes().group());
            Files.setAttribute(disk.image(), "unix:uid", disk.file().attributes().user());
        }
        machine.prepare(name, disk.image(), disk.whole());
    }

    /** The moment. */
    void begin(SnapshotRequest request) throws IOException {
        machine.begin(request.epoch(), request.sequence());
    }

    /**
     * Waits for the copies and adds them to what was read of the other files.
     *
     * @param others its tree names the disks too
     */
    Capture addTo(Capture others, Reference reference) throws IOException {
        machine.await();
        // Others wait for its socket.
        machine.close();
        for (Map.Entry<String, Disk> each : disks.entrySet()) {
            String path = each.getKey();
            Disk disk = each.getValue();
            if (stored.contains(path)) {
                continue;
            }
            LiveFile now = others.tree().files().get(path);
            if (now == null || now.size() != disk.file().size()) {
                throw new IOException("the disk '" + Names.readable(path) + "' was resized while it was copied");
            }
            Scratch image = Scratch.existing(disk.image());
            images.put(path, image);
            Optional<RegularFile> earlier = reference.file(path);
            BlockHashes before = earlier.map(RegularFile::hashes).orElse(BlockHashes.NONE);
            Map<Integer, Change> written = DiskImage.written(image, now.size(), before);
            if (disk.whole() && earlier.isPresent()) {
                addHoles(written, now.size(), before);
                dropUnchanged(written, image, earlier.get(), reference);
            }
            others.changes().put(path, written);
        }
        return new Capture(others.tree(), others.changes(), others.unstable(), others.scratch(), images);
    }

    /**
     * After {@link #addTo}: hands on what was written to a disk between its mark and the moment.
     *
     * @return the disk at that moment
     */
    public LiveFile readChanges(String path, ImageScan.Sink sink) throws IOException {
        Disk disk = disks.get(path);
        ByteBuffer bytes = ByteBuffer.allocate(Blocks.BLOCK);
        try (Scratch image = Scratch.existing(disk.image())) {
            DiskImage.forEach(image, disk.file().size(), (block, change) -> {
                bytes.clear();
                if (!change.isHole()) {
                    image.read(change.offset(), change.length(), bytes);
                }
                sink.put(block, bytes.put(Blocks.ZEROS, 0, bytes.remaining()).flip());
            });
        }
        return disk.file();
    }

    /** What is nowhere in the copy of a whole disk is not in the disk any more. */
    private static void addHoles(Map<Integer, Change> written, long size, BlockHashes earlier) {
        int count = Math.min(Blocks.count(size), earlier.count());
        for (int block = earlier.nextData(0); block >= 0 && block < count; block = earlier.nextData(block + 1)) {
            written.putIfAbsent(block, new Change(Blocks.length(size, block), Change.NOWHERE));
        }
    }

    /** Reading both sides is several times faster than hashing one. */
    private static void dropUnchanged(
            Map<Integer, Change> written, Scratch image, RegularFile earlier, Reference reference) throws IOException {
        ByteBuffer now = ByteBuffer.allocate(Blocks.BLOCK);
        ByteBuffer before = ByteBuffer.allocate(Blocks.BLOCK);
        for (Iterator<Map.Entry<Integer, Change>> each = written.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Integer, Change> block = each.next();
            Change change = block.getValue();
            boolean hadData = block.getKey() < earlier.hashes().count() && !earlier.hashes().isZeroBlock(block.getKey());
            if (hadData && !change.isHole()) {
                image.read(change.offset(), change.length(), now.clear());
                reference.tree().readBlock(earlier, block.getKey(), before.clear());
                if (now.flip().equals(before.flip())) {
                    each.remove();
                }
            }
        }
    }

    @Override
    public void close() {
        machine.close();
        try {
            for (Scratch image : images.values()) {
                image.close();
            }
            FileTree.delete(layout.disks());
        } catch (IOException e) {
            // The next copy deletes it first, and fails with the reason if it cannot.
        }
    }
}
