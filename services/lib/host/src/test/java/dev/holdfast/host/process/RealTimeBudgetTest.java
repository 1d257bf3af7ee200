package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RealTimeBudgetTest {
    private static final Duration CALM = Duration.ofMillis(500);
    private static final Duration BUSY = Duration.ofMillis(501);

    @Test
    void aBusySecondCostsTheClassUntilTenCalmOnesFollowEachOther() {
        RealTimeBudget budget = new RealTimeBudget();
        assertThat(budget.allowsAfter(CALM)).isTrue();
        for (int round = 0; round < 2; round++) {
            assertThat(budget.allowsAfter(BUSY)).isFalse();
            for (int calm = 1; calm < 10; calm++) {
                assertThat(budget.allowsAfter(CALM)).isFalse();
            }
        }
        assertThat(budget.allowsAfter(CALM)).isTrue();
    }
}
