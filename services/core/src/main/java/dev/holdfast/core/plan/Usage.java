package dev.holdfast.core.plan;

import dev.holdfast.core.guest.GuestSpec;
import java.util.Objects;

/** An amount of processor and memory: what a guest needs, or what a node has. */
public record Usage(long milliCpus, long memoryBytes) {

    public static final Usage NONE = new Usage(0, 0);

    /** What its file says: the size of a machine, or the limits of a program. */
    public static Usage declared(GuestSpec spec) {
        if (spec.machine() != null) {
            return new Usage(1000L * spec.machine().cpus(), spec.machine().memoryBytes());
        }
        return spec.limits() == null
                ? NONE
                : new Usage(
                        Objects.requireNonNullElse(spec.limits().milliCpus(), 0),
                        Objects.requireNonNullElse(spec.limits().memoryBytes(), 0L));
    }

    public Usage plus(Usage other) {
        return new Usage(milliCpus + other.milliCpus, memoryBytes + other.memoryBytes);
    }

    public Usage minus(Usage other) {
        return new Usage(milliCpus - other.milliCpus, memoryBytes - other.memoryBytes);
    }

    /** The load on a node of that size: the mean of both shares. */
    public double shareOf(Usage capacity) {
        return ((double) milliCpus / Math.max(1, capacity.milliCpus)
                        + (double) memoryBytes / Math.max(1, capacity.memoryBytes))
                / 2;
    }
}
