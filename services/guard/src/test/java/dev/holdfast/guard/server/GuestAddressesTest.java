package dev.holdfast.guard.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.TimingRule;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GuestAddressesTest {

    private static final Duration KERNEL_LOOKS_WITHIN = Duration.ofSeconds(1);
    /** The least that settings allow. */
    private static final Duration LEAST_MARGIN = Duration.ofMillis(250);

    @Test
    void anAddressWhoseGuardIsDeadHasGoneBeforeItsGuestMayStartElsewhere() {
        IntStream.rangeClosed(1_000, 60_000).mapToObj(Duration::ofMillis).forEach(wd -> {
            // The last feed was accepted while more than WD was left of the lease.
            Duration afterLease = Duration.ofSeconds(GuestAddresses.seconds(wd)).minus(wd).plus(KERNEL_LOOKS_WITHIN);

            assertThat(afterLease).isLessThan(wd.plus(LEAST_MARGIN));
        });
    }

    @Test
    void theLongestLeaseDoesNotMakeItLookLikeAnAddressOfTheHost() {
        assertThat(GuestAddresses.seconds(TimingRule.LONGEST_LEASE)).isBetween((int) TimingRule.LONGEST_WD.toSeconds(), 120);
    }

    @Test
    void aDelayOfMomentsCostsNoWholeSecondAndNoTimeIsNone() {
        assertThat(GuestAddresses.seconds(Duration.ofMillis(2_990))).isEqualTo(3);
        assertThat(GuestAddresses.seconds(Duration.ofMillis(1))).isEqualTo(1);
        assertThat(GuestAddresses.seconds(Duration.ZERO)).isZero();
        assertThat(GuestAddresses.seconds(Duration.ofSeconds(-1))).isZero();
    }
}
