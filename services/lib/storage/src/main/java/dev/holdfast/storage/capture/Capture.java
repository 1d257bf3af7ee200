package dev.holdfast.storage.capture;

import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.BlockSource;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.EntryCodec;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.HashBudget;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.spill.SpillList;
import dev.holdfast.storage.spill.SpillMap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where a live volume differs from a reference, with the bytes of every changed block kept in a scratch file.
 *
 * @param tree the names, at the same moment
 * @param changes changed blocks by path and number; no entry for a file that is as in the reference. A block that neither
 *     this nor the reference holds is a hole
 * @param unstable paths that changed while they were read; never any while the guest stands still
 * @param scratch owned by whoever made the capture
 * @param images files by path whose changed blocks are not in the scratch file, but here; owned by others too
 */
public record Capture(
        LiveTree tree, Map<String, Map<Integer, Change>> changes, Set<String> unstable, Scratch scratch,
        Map<String, Scratch> images) implements BlockSource {

    Capture(LiveTree tree, Map<String, Map<Integer, Change>> changes, Set<String> unstable, Scratch scratch) {
        this(tree, changes, unstable, scratch, Map.of());
    }

    /** @param offset where the block's bytes begin in their file; {@link #NOWHERE} if they are all zeros */
    record Change(int length, long offset) {

        static final long NOWHERE = -1;

        boolean isHole() {
            return offset == NOWHERE;
        }
    }

    public long changedBytes() {
        return changes.keySet().stream().mapToLong(this::changedBytes).sum();
    }

    public long changedBytes(String path) {
        return changes.getOrDefault(path, Map.of()).values().stream().mapToLong(Change::length).sum();
    }

    /** Everything as entries of a manifest; hashes the changed blocks. What is unstable or cannot be read is left out. */
    public List<Entry> entries(Form form, Reference reference) throws IOException {
        List<Entry> entries = new SpillList<>(EntryCodec.COMPLETE);
        String leftOut = form == Form.COMPLETE ? tree.leftOut().summary() : null;
        Entry top = tree.others().getFirst();
        entries.add(leftOut == null ? top : Manifest.incomplete((Entry.Directory) top, leftOut));
        tree.others().stream().skip(1).forEach(entries::add);
        HashBudget budget = new HashBudget();
        ByteBuffer buffer = ByteBuffer.allocate(Blocks.BLOCK);
        for (LiveFile file : tree.files().values()) {
            if (!unstable.contains(file.path()) && !tree.leftOut().contains(file.path())) {
                RegularFile entry = new RegularFile(file.path(), file.attributes(), file.size(), hashes(file, form, reference, buffer));
                budget.charge(entry);
                entries.add(entry);
            }
        }
        Reference linked = new Reference(null, entries);
        tree.links().forEach((path, first) -> {
            RegularFile file = linked.file(first).orElse(null);
            if (file != null) {
                entries.add(form == Form.COMPLETE
                        ? new HardLink(path, first)
                        : new RegularFile(path, file.attributes(), file.size(), file.hashes()));
            }
        });
        return entries;
    }

    private BlockHashes hashes(LiveFile file, Form form, Reference reference, ByteBuffer buffer) throws IOException {
        Map<Integer, Change> changed = changes.getOrDefault(file.path(), Map.of());
        BlockHashes earlier = reference.file(file.path()).map(RegularFile::hashes).orElse(BlockHashes.NONE);
        int[] numbers = changed.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
        int count = Blocks.count(file.size());
        BlockHashes.Builder hashes = new BlockHashes.Builder(count);
        byte[] same = new byte[Blocks.HASH];
        int next = 0;
        for (int block = 0; block < count; block++) {
            if (form == Form.COMPLETE) {
                // From one block with data to the next: there may be terabytes between them.
                int data = earlier.nextData(block);
                int change = next < numbers.length ? numbers[next] : count;
                block = Math.min(data < 0 ? count : data, change);
                if (block >= count) {
                    break;
                }
            }
            Change change = changed.get(block);
            if (change != null) {
                next++;
            } else if (block < earlier.count() && !earlier.isZeroBlock(block)) {
                earlier.copyTo(block, same);
                hashes.set(block, same);
                continue;
            }
            boolean hole = change == null || change.isHole();
            if (!hole || form == Form.PLAIN) {
                int length = Blocks.length(file.size(), block);
                read(file.path(), change, length, buffer.clear());
                buffer.flip();
                if (form == Form.COMPLETE && buffer.equals(ByteBuffer.wrap(Blocks.ZEROS, 0, length))) {
                    // In an image that a machine wrote.
                    continue;
                }
                var digest = Blocks.sha256();
                digest.update(buffer);
                hashes.set(block, digest.digest());
            }
        }
        return hashes.build();
    }

    @Override
    public void read(RegularFile file, int block, ByteBuffer into) throws IOException {
        Change change = changes.getOrDefault(file.path(), Map.of()).get(block);
        read(file.path(), change, Blocks.length(file.size(), block), into);
    }

    private void read(String path, Change change, int length, ByteBuffer into) throws IOException {
        if (change == null || change.isHole()) {
            into.put(Blocks.ZEROS, 0, length);
        } else {
            images.getOrDefault(path, scratch).read(change.offset(), change.length(), into);
        }
    }

    /** Quiet files that were read, and did not move meanwhile: they still hold what was read, if they look the same. */
    public Map<String, LiveFile> stable(Map<String, LiveFile> quiet) {
        SpillMap<LiveFile> stable = LiveFileCodec.newMap();
        quiet.forEach((path, file) -> {
            if (tree.files().containsKey(path) && !unstable.contains(path) && !tree.leftOut().contains(path)) {
                stable.add(path, file);
            }
        });
        return stable;
    }
}
