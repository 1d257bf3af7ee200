package dev.holdfast.host.process;

import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Holds one thread to the processor time that an ordinary thread would get. Its nice value cannot do that: it counts only within
 * the raised cgroup or session of its process. So the thread rests while the host has more work than processors.
 */
public final class OrdinaryShare {
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);

    /** Far below the time after which a transfer counts as stalled. */
    private static final Duration LONGEST_REST = Duration.ofMillis(200);

    /** An ordinary thread waits so many times as long for a processor as one of a raised group. */
    private static final int ADVANTAGE = 10;

    /** How much of the earlier waits counts at each look: a single look often has none. */
    private static final double KEPT = 0.9;

    /** Null if it never rests. */
    private final Thread thread;

    private int processors;
    private long usedNanos;
    private long waitedNanos;
    private long lookedNanos;
    private double recentUse;
    private double recentWait;
    private long owedNanos;

    OrdinaryShare(Thread thread) {
        this.thread = thread;
    }

    /** To be called between pieces of work, without a lock that others need. Does nothing on another thread. */
    public void rest() {
        long now = System.nanoTime();
        if (thread != Thread.currentThread() || (processors > 0 && now - lookedNanos < LOOK_EVERY.toNanos())) {
            return;
        }
        // See scheduler/sched-stats of Linux. Without the file it never rests.
        String[] times = lines("/proc/thread-self/schedstat").stream()
                .findFirst()
                .orElse("0 0")
                .split(" ");
        long used = Long.parseLong(times[0]);
        long waited = Long.parseLong(times[1]);
        if (processors == 0) {
            processors = processorsOfHost();
        } else {
            Duration rest = restAfter(
                    Duration.ofNanos(used - usedNanos),
                    Duration.ofNanos(waited - waitedNanos),
                    Duration.ofNanos(now - lookedNanos),
                    (double) runnableThreads() / processors);
            LockSupport.parkNanos(rest.toNanos());
        }
        usedNanos = used;
        waitedNanos = waited;
        lookedNanos = now;
    }

    /**
     * Two figures say how much slower an ordinary thread would be, and each can be too high. The load counts threads of little weight
     * in full, and the wait includes that for the node's own threads. So the lower one counts.
     *
     * @param waited for a processor
     * @param passed since the last call, with the rest that it returned
     * @param load runnable threads for each processor
     */
    Duration restAfter(Duration used, Duration waited, Duration passed, double load) {
        recentUse = recentUse * KEPT + used.toNanos();
        recentWait = recentWait * KEPT + waited.toNanos();
        double slower = Math.min(load, 1 + ADVANTAGE * recentWait / Math.max(1, recentUse));
        long due = (long) (used.toNanos() * slower);
        owedNanos = Math.clamp(owedNanos + due - passed.toNanos(), -LONGEST_REST.toNanos(), LONGEST_REST.toNanos());
        return Duration.ofNanos(slower > 1 ? Math.max(0, owedNanos) : 0);
    }

    /** Not those of this process: the count of runnable threads is the host's too. */
    private static int processorsOfHost() {
        return (int) Math.max(
                1,
                lines("/proc/stat").stream()
                        .filter(line -> line.matches("cpu\\d.*"))
                        .count());
    }

    /** The fourth field, as in {@code 3/812}. */
    private static int runnableThreads() {
        List<String> lines = lines("/proc/loadavg");
        return lines.isEmpty() ? 0 : Integer.parseInt(lines.getFirst().split("[ /]")[3]);
    }

    private static List<String> lines(String file) {
        try (BufferedReader reader = new BufferedReader(new FileReader(file, StandardCharsets.US_ASCII))) {
            return reader.lines().toList();
        } catch (IOException | UncheckedIOException hidden) {
            return List.of();
        }
    }
}
