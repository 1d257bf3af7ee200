package dev.holdfast.core.agent;

import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * When a node warns that one of its disks fills: by the share that is used, or by the trend.
 *
 * <p>The trend is the slowest growth in several periods that follow each other. So a first copy or a burst, which lies in one or
 * two of them, counts for nothing. Four periods of 6 hours find what grows day and night. Three days find what grows in office hours.
 */
public final class FillRule {

    /** A warning ends this many percent below where it began: snapshots that come and go are no news. */
    private static final int SLACK = PoolHealth.WARNS_AT - PoolHealth.WELL_BELOW;

    /** A disk with less free warns from the usual share on, whatever share its node has set. */
    private static final long LITTLE_BYTES = 2L << 30;

    private static final int WARNS_WITHIN_DAYS = 7;
    private static final int WELL_BEYOND_DAYS = 9;
    private static final Duration BETWEEN_SAMPLES = Duration.ofHours(1);
    private static final int MOST_SAMPLES = 3 * 24 + 1;

    private record Sample(Duration at, long freeBytes) {}

    private final String name;
    private final List<Sample> samples = new ArrayList<>();
    private boolean warnsOfShare;
    private boolean warnsOfTrend;

    /** For the ZFS pool of that name, or the file system of the folder with that path. */
    public FillRule(String name) {
        this.name = name;
    }

    /**
     * Takes note of the disk's use. Empty if there is no reason to warn.
     *
     * @param sizeBytes more than 0
     * @param warnsAt the share from which this node warns, in percent
     * @param now on a clock that only goes forward
     */
    public Optional<FillingDisk> see(long sizeBytes, long usedBytes, int warnsAt, Duration now) {
        Sample present = new Sample(now, sizeBytes - usedBytes);
        if (samples.isEmpty() || now.minus(samples.getLast().at()).compareTo(BETWEEN_SAMPLES) >= 0) {
            samples.add(present);
        }
        if (samples.size() > MOST_SAMPLES) {
            samples.removeFirst();
        }
        double perDay = Math.max(slowestGrowthPerDay(present, 4, 6), slowestGrowthPerDay(present, 3, 24));
        double days = perDay > 0 ? present.freeBytes() / perDay : Double.POSITIVE_INFINITY;
        warnsOfTrend = days <= (warnsOfTrend ? WELL_BEYOND_DAYS : WARNS_WITHIN_DAYS);
        warnsOfShare = 100.0 * usedBytes / sizeBytes >= limit(warnsAt, present) - (warnsOfShare ? SLACK : 0);
        int fullInDays = warnsOfTrend ? (int) Math.max(1, Math.ceil(days)) : 0;
        return warnsOfShare || warnsOfTrend
                ? Optional.of(new FillingDisk(name, sizeBytes, usedBytes, fullInDays, List.of()))
                : Optional.empty();
    }

    /** No setting lets a disk become full without a warning. */
    private int limit(int warnsAt, Sample present) {
        if (present.freeBytes() < LITTLE_BYTES) {
            return Math.min(warnsAt, PoolHealth.WARNS_AT);
        }
        return PoolHealth.isFolder(name) ? warnsAt : Math.min(warnsAt, PoolHealth.ROOM_BELOW);
    }

    /** In bytes; 0 if not all periods were seen. */
    private double slowestGrowthPerDay(Sample present, int periods, int hoursEach) {
        if (samples.size() <= periods * hoursEach) {
            return 0;
        }
        double slowest = Double.POSITIVE_INFINITY;
        Sample end = present;
        for (int period = 1; period <= periods; period++) {
            Sample start = samples.get(samples.size() - 1 - period * hoursEach);
            double days = (double) end.at().minus(start.at()).toSeconds()
                    / Duration.ofDays(1).toSeconds();
            slowest = Math.min(slowest, (start.freeBytes() - end.freeBytes()) / days);
            end = start;
        }
        return slowest;
    }
}
