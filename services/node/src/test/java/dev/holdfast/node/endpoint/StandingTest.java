package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** When a node calls itself live and ready. */
class StandingTest {

    private static final OptionalLong CLOSE = OptionalLong.of(100);
    private static final Optional<String> LEASE = Optional.empty();
    private static final Optional<String> NO_LEASE = new OwnLease(null, Duration.ZERO, false, Optional.empty()).whyNoGuests();
    private static final Optional<String> ALL_WORK = Optional.empty();

    @Test
    void aNodeThatHoldsItsLeaseAndHasReadTheLogIsReady() {
        Standing well = new Standing(Optional.empty(), LEASE, ALL_WORK, CLOSE, false, false);

        assertThat(well.whyNotLive()).isEmpty();
        assertThat(well.whyNotReady()).isEmpty();
    }

    @Test
    void aNodeWithoutALeaseIsLiveAndNotReady() {
        Standing cutOff = new Standing(Optional.empty(), NO_LEASE, ALL_WORK, CLOSE, false, false);

        assertThat(cutOff.whyNotLive()).isEmpty();
        assertThat(cutOff.whyNotReady()).hasValue("it holds no lease, or its guard is not armed");
    }

    @Test
    void aNodeThatIsBehindTheLogOrDoesNotKnowIsNotReady() {
        assertThat(new Standing(Optional.empty(), LEASE, ALL_WORK, OptionalLong.of(101), false, false).whyNotReady())
                .hasValue("it is 101 records behind the log");
        assertThat(new Standing(Optional.empty(), LEASE, ALL_WORK, OptionalLong.empty(), false, false).whyNotReady()).isPresent();
    }

    @Test
    void aNodeThatMustNotBeginIsLiveSinceARestartDoesNotHelp() {
        Standing refused = new Standing(Optional.of("its machine was replaced"), NO_LEASE, ALL_WORK, CLOSE, false, false);

        assertThat(refused.whyNotLive()).isEmpty();
        assertThat(refused.whyNotReady()).hasValue("it cannot start yet: its machine was replaced");
    }

    @Test
    void aNodeWhoseAgentEndedOrThatReadsNoMoreIsNeither() {
        Standing broken = new Standing(Optional.empty(), NO_LEASE, ALL_WORK, CLOSE, true, false);
        Standing stuck = new Standing(Optional.empty(), LEASE, ALL_WORK, CLOSE, false, true);

        assertThat(broken.whyNotLive()).isPresent().isEqualTo(broken.whyNotReady());
        assertThat(stuck.whyNotLive()).isPresent().isEqualTo(stuck.whyNotReady());
    }

    @Test
    void aServiceThatWorksForNoIncarnationKeepsItFromBeingReady() {
        Standing without = new Standing(Optional.empty(), LEASE, Optional.of("recovery"), CLOSE, false, false);

        assertThat(without.whyNotLive()).isEmpty();
        assertThat(without.whyNotReady()).hasValue("its recovery waits for an incarnation");
    }
}
