package dev.holdfast.replication;

import dev.holdfast.storage.directory.Scrubs;
import dev.holdfast.storage.directory.Store;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.StoppedMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Prints what a scrub at its usual pace costs a writer that syncs 4 KiB at a time to the live disk: {@code ScrubBenchmark <folder>}.
 * Rounds with and without take turns, so that what else the machine does meets both.
 */
final class ScrubBenchmark {
    private static final int MIB = 1 << 20;
    private static final int ROUNDS = 8;
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final AtomicLong scrubbed = new AtomicLong();
    private Store store;

    public static void main(String[] arguments) throws IOException {
        new ScrubBenchmark().run(Path.of(arguments[0]));
    }

    private void run(Path folder) throws IOException {
        store = Store.open(folder.resolve("a"));
        store.driver.create(Store.GUEST);
        byte[] data = new byte[64 * MIB];
        new Random(8).nextBytes(data);
        Path disk = Files.write(store.live().resolve("system.raw"), data);
        store.driver.snapshot(store.request(1, 1, Pause.NOT_RUNNING, new StoppedMachine()));
        List<Long> without = new ArrayList<>();
        List<Long> with = new ArrayList<>();
        try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
            file.force(true);
            commit(file);
            for (int round = 0; round < ROUNDS; round++) {
                without.addAll(commit(file));
                AtomicBoolean isOver = new AtomicBoolean();
                CompletableFuture<Void> scrub = CompletableFuture.runAsync(() -> scrubUntil(isOver));
                with.addAll(commit(file));
                isOver.set(true);
                scrub.join();
            }
        }
        print("without a scrub", without);
        print("with a scrub at %.1f MiB/s".formatted((double) scrubbed.get() / MIB / ROUNDS / ROUND.toSeconds()), with);
    }

    private void scrubUntil(AtomicBoolean isOver) {
        Pace pace = new ScrubPace(System::nanoTime, () -> false, rest -> LockSupport.parkNanos(rest.toNanos()));
        try {
            Scrubs.run(store, Scrubs.NOW, bytes -> {
                if (isOver.get()) {
                    throw new CancellationException();
                }
                scrubbed.addAndGet(bytes);
                pace.read(bytes);
            });
        } catch (CancellationException over) {
            return;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The time of each, in microseconds. */
    private static List<Long> commit(FileChannel file) throws IOException {
        List<Long> times = new ArrayList<>();
        for (long end = System.nanoTime() + ROUND.toNanos(); System.nanoTime() < end; ) {
            long begun = System.nanoTime();
            file.write(ByteBuffer.allocate(4096), 4096L * (times.size() % 256));
            file.force(false);
            times.add((System.nanoTime() - begun) / 1000);
        }
        return times;
    }

    private static void print(String what, List<Long> times) {
        Collections.sort(times);
        System.out.printf(
                "%s: %d commits, median %d us, 99 %% within %d us%n",
                what, times.size(), times.get(times.size() / 2), times.get(times.size() * 99 / 100));
    }
}
