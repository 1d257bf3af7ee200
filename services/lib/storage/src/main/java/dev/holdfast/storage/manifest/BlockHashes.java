package dev.holdfast.storage.manifest;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The SHA-256 of every block of a file, in order. A hole, a block of zeros that is neither stored nor sent, has no hash and
 * takes no memory where it has {@value #GROUP} neighbours of its kind: a disk image is as large here as what is in it.
 * Arrays handed in are not copied: nobody writes to them later.
 */
public final class BlockHashes {

    /** Of an empty file. */
    public static final BlockHashes NONE = new BlockHashes(new byte[0]);

    private static final int GROUP = 16;
    private static final byte[] HOLES = new byte[GROUP * Blocks.HASH];
    private static final byte[] ZERO_BLOCK = Blocks.sha256().digest(Blocks.ZEROS);

    private final int count;
    /** Numbers of the groups that are there, ascending. */
    private final int[] numbers;
    private final byte[][] groups;
    /** All of them in one array, if no group is missing; null otherwise. */
    private final byte[] flat;

    public BlockHashes(byte[] bytes) {
        if (bytes.length % Blocks.HASH != 0) {
            throw new IllegalArgumentException(bytes.length + " bytes are not a number of SHA-256 hashes");
        }
        this.count = bytes.length / Blocks.HASH;
        this.flat = bytes;
        this.numbers = null;
        this.groups = null;
    }

    private BlockHashes(int count, int[] numbers, byte[][] groups) {
        this.count = count;
        this.flat = null;
        this.numbers = numbers;
        this.groups = groups;
    }

    /** Takes hashes in ascending order of their blocks; a block that is never set is a hole. */
    public static final class Builder {

        private final int count;
        private final List<Integer> numbers = new ArrayList<>();
        private final List<byte[]> groups = new ArrayList<>();

        public Builder(int count) {
            this.count = count;
        }

        public void set(int block, byte[] hash) {
            int number = block / GROUP;
            if (numbers.isEmpty() || numbers.getLast() != number) {
                numbers.add(number);
                groups.add(new byte[Math.min(GROUP, count - number * GROUP) * Blocks.HASH]);
            }
            System.arraycopy(hash, 0, groups.getLast(), block % GROUP * Blocks.HASH, Blocks.HASH);
        }

        public BlockHashes build() {
            if (numbers.size() < Math.ceilDiv(count, GROUP)) {
                return new BlockHashes(
                        count, numbers.stream().mapToInt(Integer::intValue).toArray(), groups.toArray(byte[][]::new));
            }
            if (groups.size() == 1) {
                return new BlockHashes(groups.getFirst());
            }
            byte[] all = new byte[count * Blocks.HASH];
            for (int group = 0; group < groups.size(); group++) {
                byte[] each = groups.set(group, null);
                System.arraycopy(each, 0, all, group * GROUP * Blocks.HASH, each.length);
            }
            return new BlockHashes(all);
        }
    }

    /** About what it takes of the heap. */
    long memory() {
        return flat != null ? flat.length : (long) groups.length * HOLES.length;
    }

    /** Reads what {@link #writeData} wrote, keeps nothing, and returns what {@link #memory} would be. */
    static long skipData(DataInput in, int count) throws IOException {
        int[] lastGroup = {-1};
        long[] memory = {0};
        readData(in, count, (_, block) -> {
            memory[0] += block / GROUP == lastGroup[0] ? 0 : Math.min(GROUP, count) * Blocks.HASH;
            lastGroup[0] = block / GROUP;
        });
        return memory[0];
    }

    public int count() {
        return count;
    }

    /** {@link BlockHash#HOLE} for a hole. */
    public BlockHash at(int block) {
        return BlockHash.at(holding(block), offset(block));
    }

    public boolean isHole(int block) {
        return isHole(holding(block), offset(block));
    }

    static boolean isHole(byte[] bytes, int offset) {
        return bytes == HOLES || Arrays.equals(bytes, offset, offset + Blocks.HASH, HOLES, 0, Blocks.HASH);
    }

    /** Whether it is a hole, or a whole block of zeros in a snapshot that knows no holes. */
    public boolean isZeroBlock(int block) {
        return isHole(block) || hasHash(block, ZERO_BLOCK);
    }

    /** Whether the block, of that length, holds nothing but zeros. */
    public boolean isZeros(int block, int length) {
        return isZeroBlock(block) || length < Blocks.BLOCK && hasHash(block, zeros(length));
    }

    private static byte[] zeros(int length) {
        MessageDigest digest = Blocks.sha256();
        digest.update(Blocks.ZEROS, 0, length);
        return digest.digest();
    }

    private boolean hasHash(int block, byte[] hash) {
        int offset = offset(block);
        return Arrays.equals(holding(block), offset, offset + Blocks.HASH, hash, 0, Blocks.HASH);
    }

    private byte[] holding(int block) {
        if (flat != null) {
            return flat;
        }
        int found = Arrays.binarySearch(numbers, block / GROUP);
        return found < 0 ? HOLES : groups[found];
    }

    private int offset(int block) {
        return (flat != null ? block : block % GROUP) * Blocks.HASH;
    }

    /** The first block from that one on that is no hole; -1 if there is none. */
    public int nextData(int from) {
        int block = from;
        while (block < count) {
            byte[] bytes = holding(block);
            if (bytes == HOLES) {
                int next = -Arrays.binarySearch(numbers, block / GROUP) - 1;
                block = next < numbers.length ? numbers[next] * GROUP : count;
            } else if (isHole(bytes, offset(block))) {
                block++;
            } else {
                return block;
            }
        }
        return -1;
    }

    public boolean sameAt(int block, BlockHashes other) {
        return sameRange(block, other, block, 1);
    }

    /** Whether {@code blocks} hashes from {@code first} equal those of the other from {@code otherFirst}. */
    boolean sameRange(int first, BlockHashes other, int otherFirst, int blocks) {
        if (first + blocks > count || otherFirst + blocks > other.count) {
            return false;
        }
        for (int block = 0; block < blocks; block++) {
            int from = offset(first + block);
            int otherFrom = other.offset(otherFirst + block);
            if (!Arrays.equals(
                    holding(first + block), from, from + Blocks.HASH,
                    other.holding(otherFirst + block), otherFrom, otherFrom + Blocks.HASH)) {
                return false;
            }
        }
        return true;
    }

    /** Copies one hash into an array of {@value Blocks#HASH} bytes. */
    public void copyTo(int block, byte[] target) {
        System.arraycopy(holding(block), offset(block), target, 0, Blocks.HASH);
    }

    /** All hashes, one after the other; for a file without holes. */
    void writeAll(DataOutput out) throws IOException {
        out.write(flat);
    }

    /** Only what is no hole: how many stretches of blocks, and for each its first block, its length and its hashes. */
    void writeData(DataOutput out) throws IOException {
        out.writeInt(stretches());
        byte[] hash = new byte[Blocks.HASH];
        for (int first = nextData(0); first >= 0; ) {
            int end = endOfData(first);
            out.writeInt(first);
            out.writeInt(end - first);
            for (int block = first; block < end; block++) {
                copyTo(block, hash);
                out.write(hash);
            }
            first = nextData(end);
        }
    }

    private int stretches() {
        int stretches = 0;
        for (int first = nextData(0); first >= 0; first = nextData(endOfData(first))) {
            stretches++;
        }
        return stretches;
    }

    private int endOfData(int first) {
        int end = first;
        while (end < count && !isHole(end)) {
            end++;
        }
        return end;
    }

    /**
     * Reads what {@link #writeData} wrote.
     *
     * @param count blocks of the file
     * @throws IllegalArgumentException if they do not lie within the file, one after the other
     */
    static BlockHashes readData(DataInput in, int count) throws IOException {
        Builder hashes = new Builder(count);
        readData(in, count, (hash, block) -> hashes.set(block, hash));
        return hashes.build();
    }

    /** The same, but it keeps nothing: each hash is handed on with its block, in one and the same array. */
    static void readData(DataInput in, int count, ObjIntConsumer<byte[]> each) throws IOException {
        byte[] hash = new byte[Blocks.HASH];
        int end = 0;
        for (int stretches = in.readInt(); stretches > 0; stretches--) {
            int first = in.readInt();
            int length = in.readInt();
            if (first < end || length < 1 || length > count - first) {
                throw new IllegalArgumentException(
                        length + " blocks from " + first + " on of a file of " + count + " blocks, read up to " + end);
            }
            end = first + length;
            for (int block = first; block < end; block++) {
                in.readFully(hash);
                each.accept(hash, block);
            }
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BlockHashes hashes && count == hashes.count && sameRange(0, hashes, 0, count);
    }

    @Override
    public int hashCode() {
        return 31 * count + (count == 0 ? 0 : at(0).hashCode());
    }

    @Override
    public String toString() {
        return count + " block hashes";
    }
}
