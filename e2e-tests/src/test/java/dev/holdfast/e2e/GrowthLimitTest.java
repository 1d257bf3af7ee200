package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrowthLimitTest {

    private static final GrowthLimit MEDIAN = GrowthLimit.ofMedian(0.02, 8);
    private static final GrowthLimit LOWEST = GrowthLimit.ofLowest(0.02, 8);

    @Test
    void aSwingThatComesMoreOftenLiftsTheMedianButNotTheLowest() {
        List<Long> samples = samples(GrowthLimitTest::swinging);

        assertThat(MEDIAN.isExceededBy(samples)).isTrue();
        assertThat(LOWEST.isExceededBy(samples)).isFalse();
    }

    @Test
    void aLeakBeneathASwingLiftsTheLowest() {
        assertThat(LOWEST.isExceededBy(samples(step -> swinging(step) + step / 4)))
                .isTrue();
    }

    @Test
    void aRiseInTheFirstQuarterIsNoGrowth() {
        assertThat(MEDIAN.isExceededBy(samples(step -> 10 * Math.min(step, 50))))
                .isFalse();
    }

    /** High in one sample of five at first, and later in four of five. */
    private static long swinging(long step) {
        long highSamples = step < 100 ? 1 : 4;
        return step % 5 < highSamples ? 350 : 300;
    }

    private static List<Long> samples(LongUnaryOperator value) {
        return LongStream.range(0, 200).map(value).boxed().toList();
    }
}
