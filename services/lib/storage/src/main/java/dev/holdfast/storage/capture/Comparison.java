package dev.holdfast.storage.capture;

import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.capture.Capture.Change;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.SpillMap;
import dev.holdfast.storage.volume.PauseLimit;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares live files with a reference, byte by byte, and copies blocks that differ. Reading both sides and comparing
 * is several times faster than hashing one, and exact. Large files are cut into stretches that run in parallel: while
 * the guest stands still its cores are free.
 */
public final class Comparison {

    private static final int PARTS_PER_STRETCH = 32;
    /** Of one file: a disk image may be terabytes long and empty. */
    private static final int MOST_STRETCHES = 1024;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(Blocks.BLOCK).asReadOnlyBuffer();

    /** Where to read the file of a path: the live volume, or a clone of it. */
    @FunctionalInterface
    public interface Source {
        LiveInput open(String path) throws IOException;
    }

    private final Source source;
    private final Reference reference;
    private final Scratch scratch;
    private final PauseLimit limit;
    private final ChangesCodec codec = new ChangesCodec();
    private final SpillMap<Map<Integer, Change>> changes = new SpillMap<>(codec);
    private final Map<String, String> unstable = new SpillMap<>(Codec.TEXT);
    /** A changed block of a large file takes about 100 bytes of the heap. */
    private final long mostInMemory = Runtime.getRuntime().maxMemory() / 4 / 100;
    private long inMemory;
    private LeftOut leftOut;

    public Comparison(Source source, Reference reference, Scratch scratch, PauseLimit limit) {
        this.source = source;
        this.reference = reference;
        this.scratch = scratch;
        this.limit = limit;
    }

    /**
     * @param known what need not be read again
     * @throws PauseTooLong if the limit is reached
     */
    public Capture capture(LiveTree tree, Known known, Workers workers) throws IOException {
        leftOut = tree.leftOut();
        Batches stretches = new Batches(workers, () -> { });
        for (LiveFile file : tree.files().values()) {
            limit.check();
            if (leftOut.contains(file.path())) {
                continue;
            }
            Optional<Map<Integer, Change>> before = known.changes(file.path());
            if (known.holds(file) && (before.isPresent() || reference.file(file.path()).isPresent())) {
                before.ifPresent(same -> changes.add(file.path(), same));
            } else {
                addStretches(file, stretches);
            }
        }
        stretches.finish();
        return new Capture(tree, changes, unstable.keySet(), scratch);
    }

    private void addStretches(LiveFile file, Batches stretches) throws IOException {
        Optional<RegularFile> earlier = reference.file(file.path());
        boolean otherSize = earlier.isEmpty() || earlier.get().size() != file.size();
        int parts = Blocks.parts(file.size());
        if (otherSize && parts == 0) {
            changes.add(file.path(), Map.of());
        }
        int step = Math.max(PARTS_PER_STRETCH, Math.ceilDiv(parts, MOST_STRETCHES));
        for (long first = 0; first < parts; first += step) {
            int from = (int) first;
            int to = (int) Math.min(parts, first + step);
            stretches.add(file, () -> {
                Map<Integer, Change> found = new HashMap<>();
                compare(file, earlier, from, to, found);
                if (!found.isEmpty() || otherSize && from == 0) {
                    merge(file.path(), found, parts <= step);
                }
                return null;
            });
        }
    }

    private synchronized void merge(String path, Map<Integer, Change> found, boolean isWholeFile) throws InvalidManifest {
        Map<Integer, Change> all = isWholeFile ? null : changes.get(path);
        if (all == null) {
            changes.add(path, found);
        } else {
            all.putAll(found);
            changes.put(path, all);
        }
        inMemory += codec.staysInMemory(all == null ? found : all) ? found.size() : 0;
        requireMemory(inMemory);
    }

    private void requireMemory(long blocks) throws InvalidManifest {
        if (blocks > mostInMemory) {
            throw new InvalidManifest("more than " + mostInMemory + " blocks of the volume have changed, and this node has no memory "
                    + "to copy more of a plain folder: keep its volumes on ZFS");
        }
    }

    private void compare(LiveFile file, Optional<RegularFile> earlier, int from, int to, Map<Integer, Change> found)
            throws IOException {
        limit.check();
        LiveInput input;
        try {
            input = source.open(file.path());
        } catch (NoSuchFileException vanished) {
            unstable.put(file.path(), "");
            return;
        } catch (AccessDeniedException denied) {
            leftOut.add(file.path(), denied.getReason());
            return;
        }
        try (input) {
            compare(file, earlier, from, to, input, found);
        }
    }

    private void compare(LiveFile file, Optional<RegularFile> earlier, int from, int to, LiveInput input, Map<Integer, Change> found)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(Math.min(Blocks.PART, file.size()));
            ByteBuffer stored = arena.allocate(Math.min(Blocks.PART, earlier.map(RegularFile::size).orElse(0L))).asByteBuffer();
            long data = -1;
            int part = from;
            while (part < to) {
                limit.check();
                long start = (long) part * Blocks.PART;
                data = data < start ? input.nextData(start) : data;
                if (data >= start + Blocks.PART) {
                    int next = (int) Math.min(to, data / Blocks.PART);
                    noteHole(file, earlier, part, next, found);
                    part = next;
                    continue;
                }
                MemorySegment live = buffer.asSlice(0, Blocks.partLength(file.size(), part));
                if (!input.read(live, start)) {
                    unstable.put(file.path(), "");
                    return;
                }
                stored.clear().limit(0);
                if (earlier.isPresent() && part < Blocks.parts(earlier.get().size())) {
                    reference.tree().readPart(earlier.get(), part, stored);
                }
                compare(part, live.asByteBuffer(), stored, found);
                requireMemory(found.size());
                part++;
            }
        }
    }

    /** Between these parts the file holds nothing. What the reference has there is gone. */
    private void noteHole(LiveFile file, Optional<RegularFile> earlier, int from, int to, Map<Integer, Change> found) {
        if (earlier.isPresent()) {
            BlockHashes before = earlier.get().hashes();
            int end = Math.min(Blocks.count(file.size()), to * Blocks.PER_PART);
            for (int block = before.nextData(from * Blocks.PER_PART); block >= 0 && block < end;
                    block = before.nextData(block + 1)) {
                // Of the length that it has now: fewer zeros at the end of a shorter file have another hash.
                int length = Blocks.length(file.size(), block);
                if (!before.isZeros(block, length)) {
                    found.put(block, new Change(length, Change.NOWHERE));
                }
            }
        }
    }

    private void compare(int part, ByteBuffer live, ByteBuffer stored, Map<Integer, Change> found) throws IOException {
        for (int at = 0; at < live.limit(); at += Blocks.BLOCK) {
            ByteBuffer block = block(live, at);
            if (at >= stored.limit() || !block.equals(block(stored, at))) {
                found.put(part * Blocks.PER_PART + at / Blocks.BLOCK, keep(block));
            }
        }
    }

    private static ByteBuffer block(ByteBuffer part, int at) {
        return part.slice(at, Math.min(Blocks.BLOCK, part.limit() - at));
    }

    private Change keep(ByteBuffer block) throws IOException {
        int length = block.remaining();
        boolean hole = block.equals(ZEROS.slice(0, length));
        return new Change(length, hole ? Change.NOWHERE : scratch.append(block));
    }
}
