package dev.holdfast.operations.support;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Arrays;

/**
 * The newest bytes of a file, with secrets masked.
 *
 * @param size of the whole file
 * @param isCut whether older bytes are left out
 */
record FileTail(byte[] bytes, long size, Instant modified, boolean isCut) {

    /** Read before the tail, masked with it and then dropped: a secret that crosses the cut is seen whole. */
    private static final int MARGIN = 64 * 1024;

    /** @throws IOException also for a symbolic link, and for anything else that is not a regular file */
    static FileTail read(Path file, int mostBytes, Secrets secrets) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!found.isRegularFile()) {
            throw new IOException(found.isSymbolicLink() ? linkRefused(file) : file + " is not a regular file.");
        }
        long start = Math.max(0, found.size() - mostBytes - MARGIN);
        byte[] masked;
        try (SeekableByteChannel in = Files.newByteChannel(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            masked = secrets.masked(
                    Channels.newInputStream(in.position(start)).readNBytes((int) (found.size() - start)));
        }
        int cut = Math.max(masked.length - mostBytes, start == 0 ? 0 : Math.min(MARGIN, masked.length));
        byte[] tail = Arrays.copyOfRange(masked, cut == 0 ? 0 : lineStart(masked, cut), masked.length);
        return new FileTail(tail, found.size(), found.lastModifiedTime().toInstant(), cut > 0);
    }

    static String linkRefused(Path link) {
        return link + " is a symbolic link. Links are not followed.";
    }

    /** Where the next line starts, or that very position if none starts soon. */
    private static int lineStart(byte[] bytes, int from) {
        for (int at = from; at < Math.min(bytes.length, from + MARGIN); at++) {
            if (bytes[at - 1] == '\n') {
                return at;
            }
        }
        return from;
    }
}
