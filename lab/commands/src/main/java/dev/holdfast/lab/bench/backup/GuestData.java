package dev.holdfast.lab.bench.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The files of the measured guest: 16 % small text files, 36 % that do not compress, and a database of 48 % that compresses to
 * about a half. The same calls give the same bytes.
 *
 * @param megabytes of 1,000,000 bytes
 * @param smallFiles how many files share the text
 * @param segmentMegabytes the most in one file of the database; a multiple of 2, so that no piece of a change spans two files
 */
record GuestData(int megabytes, int smallFiles, int segmentMegabytes) {

    static final int MB = 1_000_000;

    private static final int FILES_IN_A_FOLDER = 200;
    private static final int PAGE = 4_000;

    void write(Path folder) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int file = 0; file < smallFiles; file++) {
            byte[] text = new byte[(int) (share(16) / smallFiles)];
            random.nextBytes(text);
            for (int at = 0; at < text.length; at++) {
                text[at] = (byte) ('a' + (text[at] & 15));
            }
            Path shelf = Files.createDirectories(folder.resolve("text/" + file / FILES_IN_A_FOLDER));
            Files.write(shelf.resolve(file + ".txt"), text);
        }
        fill(folder.resolve("pictures"), share(36), random, PAGE);
        for (long at = 0; at < share(48); at += segmentBytes()) {
            fill(segment(folder, at), Math.min(segmentBytes(), share(48) - at), random, PAGE / 2);
        }
    }

    /** Writes over so many percent of the guest's size, in pieces at different places of the database. */
    void change(Path folder, int percent, int pieceBytes, long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(1_000 + seed);
        long places = share(48) / pieceBytes;
        long[] chosen = random.longs(0, places)
                .distinct()
                .limit(Math.clamp(share(percent) / pieceBytes, 1, places))
                .toArray();
        for (long place : chosen) {
            try (FileChannel file = FileChannel.open(segment(folder, place * pieceBytes), StandardOpenOption.WRITE)) {
                write(file, place * pieceBytes % segmentBytes(), pages(pieceBytes, random, PAGE / 2));
            }
        }
    }

    /** Whether both folders hold the same names with the same bytes. */
    static boolean areEqual(Path one, Path other) throws IOException {
        List<Path> names = names(one);
        if (!names.equals(names(other))) {
            return false;
        }
        for (Path name : names) {
            if (Files.isRegularFile(one.resolve(name))
                    && Files.mismatch(one.resolve(name), other.resolve(name)) != -1) {
                return false;
            }
        }
        return true;
    }

    private static List<Path> names(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.map(folder::relativize).sorted().toList();
        }
    }

    private Path segment(Path folder, long at) {
        return folder.resolve("database-" + at / segmentBytes());
    }

    private long segmentBytes() {
        return (long) segmentMegabytes * MB;
    }

    private long share(int percent) {
        return (long) megabytes * MB * percent / 100;
    }

    private static void fill(Path path, long bytes, SplittableRandom random, int usedOfPage) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW)) {
            for (long at = 0; at < bytes; at += MB) {
                write(file, at, pages((int) Math.min(MB, bytes - at), random, usedOfPage));
            }
        }
    }

    /** Each page has so many random bytes, then zeros. */
    private static ByteBuffer pages(int bytes, SplittableRandom random, int usedOfPage) {
        byte[] pages = new byte[bytes];
        byte[] used = new byte[usedOfPage];
        for (int at = 0; at < bytes; at += PAGE) {
            random.nextBytes(used);
            System.arraycopy(used, 0, pages, at, Math.min(usedOfPage, bytes - at));
        }
        return ByteBuffer.wrap(pages);
    }

    private static void write(FileChannel file, long at, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, at + bytes.position());
        }
    }
}
