package dev.holdfast.storage.manifest;

import java.util.regex.Pattern;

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

    /**
     * A disk of a machine, or another large file beside it. Its blocks are in the volume's image store, not in the tree.
     *
     * @param dataBytes without holes
     * @param pages the id of each of its pages
     */
    record Image(String path, Attributes attributes, long size, long dataBytes, BlockHashes pages) implements Entry {

        /** Blocks of a page: 64 MiB. */
        public static final int PAGE = 1024;

        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,199}");

        public Image {
            if (!isName(path) || size < 0 || dataBytes < 0) {
                throw new IllegalArgumentException("no image has the name '" + path + "' and " + size + " bytes");
            }
        }

        /** An image lies at the top of its volume, under a name that backups can keep. */
        public static boolean isName(String path) {
            return NAME.matcher(path).matches();
        }

        public static Image empty(String path) {
            return new Image(path, Attributes.plain(0600, 0), 0, 0, BlockHashes.NONE);
        }

        public static int pageCount(long size) {
            return Math.ceilDiv(Blocks.count(size), PAGE);
        }

        /** {@link BlockHash#HOLE} if it holds nothing, or lies behind the end. */
        public BlockHash page(int number) {
            return number < pages.count() ? pages.at(number) : BlockHash.HOLE;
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
