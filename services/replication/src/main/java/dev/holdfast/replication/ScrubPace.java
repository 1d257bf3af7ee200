package dev.holdfast.replication;

import dev.holdfast.storage.volume.Pace;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Keeps a scrub slow. It reads in short bursts, and rests the longer, the longer the disk took or if other work is under way. */
final class ScrubPace implements Pace {
    /** 9 TiB a week. */
    static final long BYTES_PER_SECOND = 16L << 20;

    private static final long BURST = 1L << 20;
    private static final Duration LONGEST_BURST = Duration.ofMillis(20);
    /** So it works a tenth of the time at most. */
    private static final int REST_PER_WORK = 9;
    /** It never stops for other work, which may never end. */
    private static final Duration BESIDE_OTHER_WORK = Duration.ofSeconds(1);

    private static final Duration LONGEST_REST = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;
    private final BooleanSupplier isBusy;
    private final Consumer<Duration> rest;
    private long bytes;
    private long begunAt;

    ScrubPace(LongSupplier nanoTime, BooleanSupplier isBusy, Consumer<Duration> rest) {
        this.nanoTime = nanoTime;
        this.isBusy = isBusy;
        this.rest = rest;
        this.begunAt = nanoTime.getAsLong();
    }

    @Override
    public void read(long more) {
        bytes += more;
        long worked = nanoTime.getAsLong() - begunAt;
        if (bytes < BURST && worked < LONGEST_BURST.toNanos()) {
            return;
        }
        long forRate = bytes * Duration.ofSeconds(1).toNanos() / BYTES_PER_SECOND - worked;
        long atLeast = isBusy.getAsBoolean() ? BESIDE_OTHER_WORK.toNanos() : 0;
        rest.accept(Duration.ofNanos(
                Math.clamp(Math.max(forRate, worked * REST_PER_WORK), atLeast, LONGEST_REST.toNanos())));
        bytes = 0;
        begunAt = nanoTime.getAsLong();
    }
}
