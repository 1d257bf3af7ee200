package dev.holdfast.core.message;

import java.time.Instant;
import java.util.stream.Stream;

/**
 * What a machine had used at one moment of a run, as a node sends it to a viewer. All but the memory are totals since its start.
 *
 * @param networkBytes on bridges; forwarded ports are not counted
 */
public record UsageSample(long epoch, Instant at, long cpuMillis, long memoryBytes, long diskBytes, long networkBytes) {

    /** Reads a {@link #line}. */
    public static UsageSample parse(String line) {
        long[] values = Stream.of(line.split(" ")).mapToLong(Long::parseLong).toArray();
        return new UsageSample(values[0], Instant.ofEpochMilli(values[1]), values[2], values[3], values[4], values[5]);
    }

    public String line() {
        return epoch + " " + at.toEpochMilli() + " " + cpuMillis + " " + memoryBytes + " " + diskBytes + " "
                + networkBytes;
    }
}
