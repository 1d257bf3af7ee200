package dev.holdfast.setup.join;

import dev.holdfast.operations.doctor.FsyncTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Whether a machine is fast enough for the leading roles. Every heartbeat passes the leader's processor and disk, so a slow leader
 * endangers all leases.
 *
 * @param cores how much it computes on up to two processors, in cores of a virtual server
 * @param fsync the median time of a small durable write
 */
public record MachineSpeed(double cores, Duration fsync) {
    private static final double LEAST_CORES = 1;
    private static final Duration LONGEST_FSYNC = Duration.ofMillis(10);
    private static final int THREADS = 2;
    private static final Duration WARM_UP = Duration.ofMillis(300);
    /** Many periods of a cgroup's quota. */
    private static final Duration MEASURE = Duration.ofSeconds(1);

    private static final int NUMBERS = 10_000;
    /** What a core of a virtual Xeon sorts in a second while the other one is busy. */
    private static final double SORTS_OF_A_CORE = 600;

    /** Takes about two seconds. The folder is on the disk of the log. */
    public static MachineSpeed measure(Path folder) throws IOException {
        List<Duration> writes = FsyncTimes.measure(folder);
        sortsWithin(WARM_UP);
        List<CompletableFuture<Long>> threads = IntStream.range(0, THREADS)
                .mapToObj(_ -> CompletableFuture.supplyAsync(
                        () -> sortsWithin(MEASURE), work -> Thread.ofPlatform().start(work)))
                .toList();
        long sorts = threads.stream().mapToLong(CompletableFuture::join).sum();
        return new MachineSpeed(sorts / SORTS_OF_A_CORE, writes.get(writes.size() / 2));
    }

    /** Plain Java, as in a broker. A hash or a sort of primitives would measure special instructions. */
    private static long sortsWithin(Duration time) {
        Integer[] numbers = new Random(1).ints(NUMBERS).boxed().toArray(Integer[]::new);
        long end = System.nanoTime() + time.toNanos();
        long sorts = 0;
        while (System.nanoTime() - end < 0) {
            Arrays.sort(numbers.clone());
            sorts++;
        }
        return sorts;
    }

    public boolean mayLead() {
        return cores >= LEAST_CORES && hasQuickDisk();
    }

    private boolean hasQuickDisk() {
        return fsync.compareTo(LONGEST_FSYNC) <= 0;
    }

    /** The result for a person. */
    public String says(String node) {
        return String.format(
                Locale.ROOT,
                "Node %s only votes, and %s: its processor does the work of %.1f cores (at least %.0f to lead), and an fsync takes "
                        + "%.1f ms (at most %d).%s",
                node,
                mayLead() ? "is fast enough to lead" : "is too slow to lead",
                Math.floor(cores * 10) / 10,
                LEAST_CORES,
                fsync.toNanos() / 1e6,
                LONGEST_FSYNC.toMillis(),
                hasQuickDisk()
                        ? ""
                        : " Warning: every decision waits for this disk, also if the node does not lead. Give it an SSD.");
    }
}
