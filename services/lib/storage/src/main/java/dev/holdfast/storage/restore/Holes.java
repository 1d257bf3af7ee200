package dev.holdfast.storage.restore;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Blocks;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** Turns blocks of zeros into holes, in files that were written without any. */
final class Holes {

    private static final int SET_ID = 06000;

    private final FileCalls calls;
    private final LongConsumer done;
    private final byte[] block = new byte[Blocks.BLOCK];
    private long seen;

    /** @param done hears how many bytes were looked at */
    Holes(FileCalls calls, LongConsumer done) {
        this.calls = calls;
        this.done = done;
    }

    /** Content, mode and time stay. A program with special rights is left alone: a change would take them away. */
    void punch(Path file, long size) throws IOException {
        long start = seen;
        seen += size;
        done.accept(start);
        if (size < Blocks.PART || !Files.isReadable(file) || !Files.isWritable(file)) {
            return;
        }
        String name = Names.absolute(file);
        FileCalls.Status before = calls.status(FileCalls.ABSOLUTE, name);
        if ((before.mode() & SET_ID) != 0 || calls.attributes(name, false).contains("security.capability")) {
            return;
        }
        int descriptor = calls.open(FileCalls.ABSOLUTE, name, FileCalls.WRITE);
        try (InputStream in = Files.newInputStream(file)) {
            long zerosFrom = 0;
            for (long at = 0; at <= size; at += Blocks.BLOCK) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException();
                }
                done.accept(start + at);
                if (in.readNBytes(block, 0, block.length) < block.length || !Arrays.equals(block, Blocks.ZEROS)) {
                    if (at > zerosFrom) {
                        calls.punchHole(descriptor, zerosFrom, at - zerosFrom, name);
                    }
                    zerosFrom = at + Blocks.BLOCK;
                }
            }
        } finally {
            FileCalls.close(descriptor);
        }
        calls.setTime(name, before.mtime());
    }
}
