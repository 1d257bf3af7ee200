package dev.holdfast.node.broker;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Whether this process gets most of a core when it asks for one. It tries that, because the host's load says nothing
 * about the share that groups and quotas leave to one process.
 */
final class CpuHeadroom {

    /** A cold broker that took the lead with a quarter of a slow core has let all leases lapse. */
    private static final double LEAST_CORES = 0.6;

    private static final int SAMPLES = 3;
    private static final Duration SAMPLE = Duration.ofMillis(300);
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(500);

    private final DoubleSupplier cores;

    CpuHeadroom() {
        this(CpuHeadroom::sample);
    }

    /** @param cores takes one sample */
    CpuHeadroom(DoubleSupplier cores) {
        this.cores = cores;
    }

    /** Takes about two seconds, and ends at the first sample that falls short. */
    boolean isEnough() throws InterruptedException {
        for (int taken = 1; cores.getAsDouble() >= LEAST_CORES; taken++) {
            if (taken == SAMPLES) {
                return true;
            }
            Thread.sleep(BETWEEN_SAMPLES);
        }
        return false;
    }

    /** The cores that all threads of this process get while this one spins. */
    private static double sample() {
        Duration before = used();
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < SAMPLE.toNanos()) {
            Thread.onSpinWait();
        }
        return (double) used().minus(before).toNanos() / (System.nanoTime() - begun);
    }

    private static Duration used() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
