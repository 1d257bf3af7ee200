package dev.holdfast.storage.manifest;

/**
 * One name in a snapshot. Paths are relative to the volume, with {@code /} between names, as in {@link Names}; the volume
 * itself is "".
 */
public sealed interface Entry {

    String path();

    record Directory(String path, Attributes attributes) implements Entry {

        Directory(String path, int mode, long mtime) {
            this(path, Attributes.plain(mode, mtime));
        }
    }

    /**
     * @param size in bytes
     * @param hashes one for each block of the file
     */
    record RegularFile(String path, Attributes attributes, long size, BlockHashes hashes) implements Entry {

        RegularFile(String path, int mode, long mtime, long size, BlockHashes hashes) {
            this(path, Attributes.plain(mode, mtime), size, hashes);
        }

        public boolean partEquals(int part, RegularFile other, int otherPart) {
            int first = part * Blocks.PER_PART;
            int blocks = Blocks.count(Blocks.partLength(size, part));
            return Blocks.partLength(size, part) == Blocks.partLength(other.size, otherPart)
                    && hashes.sameRange(first, other.hashes, otherPart * Blocks.PER_PART, blocks);
        }

        /** Whether the part holds nothing but zeros: then no file is stored for it. */
        boolean isHole(int part) {
            int next = hashes.nextData(part * Blocks.PER_PART);
            return next < 0 || next >= (part + 1) * Blocks.PER_PART;
        }

        /** The first part from that one on that holds data; -1 if there is none. */
        public int nextPart(int from) {
            int next = hashes.nextData(from * Blocks.PER_PART);
            return next < 0 ? -1 : next / Blocks.PER_PART;
        }

        /** Without what is a hole. */
        long dataBytes() {
            long bytes = 0;
            for (int block = hashes.nextData(0); block >= 0; block = hashes.nextData(block + 1)) {
                bytes += Blocks.length(size, block);
            }
            return bytes;
        }
    }

    record SymbolicLink(String path, String target, Attributes attributes) implements Entry {

        public SymbolicLink(String path, String target) {
            this(path, target, Attributes.plain(0777, 0));
        }
    }

    /** A named pipe. */
    record Pipe(String path, Attributes attributes) implements Entry {}

    /** One more name of a regular file that is named before it. */
    record HardLink(String path, String file) implements Entry {}
}
