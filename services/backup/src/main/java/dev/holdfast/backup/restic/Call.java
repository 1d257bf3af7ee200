package dev.holdfast.backup.restic;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One command for restic.
 *
 * @param arguments the command's name comes first
 * @param directory null if it does not matter
 * @param feed null if restic reads nothing
 * @param out takes stdout, and is flushed at its end
 * @param count changes when what restic prints shows progress
 * @param written hears now and then how many bytes restic has written
 */
record Call(
        List<String> arguments, Path directory, Feed feed, OutputStream out, LongSupplier count, LongConsumer written) {

    /** Most of these only read. Without a lock they neither leave one nor wait for one. */
    private static final Set<String> WITHOUT_LOCK = Set.of(
            "cat", "check", "diff", "dump", "find", "list", "ls", "restore", "snapshots", "stats", "unlock", "init");

    /** A command whose output is progress. */
    static Call of(List<String> arguments, OutputStream out) {
        AtomicLong writes = new AtomicLong();
        OutputStream counted = new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                writes.incrementAndGet();
            }
        };
        return new Call(arguments, null, null, counted, writes::get, _ -> {});
    }

    String command() {
        return arguments.getFirst();
    }

    boolean locks() {
        return !WITHOUT_LOCK.contains(command());
    }

    /** Only a backup has a cache. Whatever reads must see what the target holds, or damage there would go unnoticed. */
    List<String> allArguments(Supplier<Path> cache) {
        List<String> all = new ArrayList<>(arguments);
        all.add(1, command().equals("backup") ? "--cache-dir=" + cache.get() : "--no-cache");
        if (!locks()) {
            all.add(1, "--no-lock");
        }
        return all;
    }
}
