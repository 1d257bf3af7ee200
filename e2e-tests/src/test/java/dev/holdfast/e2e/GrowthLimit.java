package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * How far a series of samples may rise from its second quarter to its last. The first quarter is for warming up.
 *
 * @param quantile which sample stands for a quarter: 0 is the lowest, and 0.5 the median
 */
record GrowthLimit(double quantile, double share, long amount) {

    static final int QUARTERS = 4;

    static GrowthLimit ofMedian(double share, long amount) {
        return new GrowthLimit(0.5, share, amount);
    }

    /** For what rises after a fault and falls again by itself. A leak does not fall again, so it lifts the lowest sample too. */
    static GrowthLimit ofLowest(double share, long amount) {
        return new GrowthLimit(0, share, amount);
    }

    long early(List<Long> samples) {
        return level(samples, 1);
    }

    long late(List<Long> samples) {
        return level(samples, QUARTERS - 1);
    }

    boolean isExceededBy(List<Long> samples) {
        return late(samples) > early(samples) * (1 + share) + amount;
    }

    private long level(List<Long> samples, int quarter) {
        int count = samples.size();
        assertThat(count).as("samples").isGreaterThanOrEqualTo(QUARTERS);
        List<Long> sorted = samples.subList(count * quarter / QUARTERS, count * (quarter + 1) / QUARTERS).stream()
                .sorted()
                .toList();
        return sorted.get((int) (sorted.size() * quantile));
    }
}
