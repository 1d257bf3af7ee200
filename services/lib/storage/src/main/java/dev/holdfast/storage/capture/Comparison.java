package dev.holdfast.storage.capture;

import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.capture.Capture.Change;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.volume.PauseLimit;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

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
    private final Map<String, Map<Integer, Change>> changes = new ConcurrentHashMap<>();
    private final Set<String> unstable = ConcurrentHashMap.newKeySet();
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
        List<Callable<Void>> stretches = new ArrayList<>();
        for (LiveFile file : tree.files().values()) {
            if (leftOut.contains(file.path())) {
                continue;
            }
            Optional<Map<Integer, Change>> before = known.changes(file.path());
            if (known.holds(file) && (before.isPresent() || reference.file(file.path()).isPresent())) {
                before.ifPresent(same -> changes.put(file.path(), same));
            } else {
                addStretches(file, stretches);
            }
        }
        workers.run(stretches);
        return new Capture(tree, changes, unstable, scratch);
    }

    private void addStretches(LiveFile file, List<Callable<Void>> stretches) {
        Optional<RegularFile> earlier = reference.file(file.path());
        boolean otherSize = earlier.isEmpty() || earlier.get().size() != file.size();
        if (otherSize) {
            changes.put(file.path(), new ConcurrentHashMap<>());
        }
        int parts = Blocks.parts(file.size());
        int step = Math.max(PARTS_PER_STRETCH, Math.ceilDiv(parts, MOST_STRETCHES));
        for (long first = 0; first < parts; first += step) {
            int from = (int) first;
            int to = (int) Math.min(parts, first + step);
            stretches.add(() -> {
                compare(file, earlier, from, to);
                return null;
            });
        }
    }

    private void compare(LiveFile file, Optional<RegularFile> earlier, int from, int to) throws IOException {
        limit.check();
        LiveInput input;
        try {
            input = source.open(file.path());
        } catch (NoSuchFileException vanished) {
            unstable.add(file.path());
            return;
        } catch (AccessDeniedException denied) {
            leftOut.add(file.path(), denied.getReason());
            return;
        }
        try (input) {
            compare(file, earlier, from, to, input);
        }
    }

    private void compare(LiveFile file, Optional<RegularFile> earlier, int from, int to, LiveInput input)
            throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(Math.min(Blocks.PART, file.size()));
            ByteBuffer stored = arena.allocate(Blocks.PART).asByteBuffer();
            long data = -1;
            int part = from;
            while (part < to) {
                limit.check();
                long start = (long) part * Blocks.PART;
                data = data < start ? input.nextData(start) : data;
                if (data >= start + Blocks.PART) {
                    int next = (int) Math.min(to, data / Blocks.PART);
                    noteHole(file, earlier, part, next);
                    part = next;
                    continue;
                }
                MemorySegment live = buffer.asSlice(0, Blocks.partLength(file.size(), part));
                if (!input.read(live, start)) {
                    unstable.add(file.path());
                    return;
                }
                stored.clear().limit(0);
                if (earlier.isPresent() && part < Blocks.parts(earlier.get().size())) {
                    reference.tree().readPart(earlier.get(), part, stored);
                }
                compare(file, part, live.asByteBuffer(), stored);
                part++;
            }
        }
    }

    /** Between these parts the file holds nothing. What the reference has there is gone. */
    private void noteHole(LiveFile file, Optional<RegularFile> earlier, int from, int to) {
        if (earlier.isPresent()) {
            BlockHashes before = earlier.get().hashes();
            int end = Math.min(Blocks.count(file.size()), to * Blocks.PER_PART);
            for (int block = before.nextData(from * Blocks.PER_PART); block >= 0 && block < end;
                    block = before.nextData(block + 1)) {
                // Of the length that it has now: fewer zeros at the end of a shorter file have another hash.
                int length = Blocks.length(file.size(), block);
                if (!before.isZeros(block, length)) {
                    note(file, block, new Change(length, Change.NOWHERE));
                }
            }
        }
    }

    private void compare(LiveFile file, int part, ByteBuffer live, ByteBuffer stored) throws IOException {
        for (int at = 0; at < live.limit(); at += Blocks.BLOCK) {
            ByteBuffer block = block(live, at);
            if (at >= stored.limit() || !block.equals(block(stored, at))) {
                keep(file, part * Blocks.PER_PART + at / Blocks.BLOCK, block);
            }
        }
    }

    private static ByteBuffer block(ByteBuffer part, int at) {
        return part.slice(at, Math.min(Blocks.BLOCK, part.limit() - at));
    }

    private void keep(LiveFile file, int number, ByteBuffer block) throws IOException {
        int length = block.remaining();
        boolean hole = block.equals(ZEROS.slice(0, length));
        note(file, number, new Change(length, hole ? Change.NOWHERE : scratch.append(block)));
    }

    private void note(LiveFile file, int block, Change change) {
        changes.computeIfAbsent(file.path(), path -> new ConcurrentHashMap<>()).put(block, change);
    }
}
