package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.receipt.Reading;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.view.overview.GuestLines;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Times are seconds of one night; the log's own time is 75 s for an outage unless a test says otherwise. */
class LastOutagesTest {

    private static final Instant NIGHT = Instant.parse("2026-12-23T03:00:00Z");
    private static final Runner RUNNER = new Runner("a", new Incarnation(1, 1), 7);

    private final LastOutages outages = new LastOutages();
    private final Map<Decision, Long> at = new HashMap<>();
    private long decisions;

    private void decided(long second, GuestEvent event) {
        decisions++;
        Decision decision = new Decision(
                decisions, new Cause(Rule.PROBE, new Position("guest.reports", decisions), decisions, List.of()), event);
        at.put(decision, second);
        outages.see(decision);
    }

    private void ends(long second, Ending ending) {
        decided(second, new GuestEvent.RunnerDischarged("db", RUNNER, ending, null, null, "in a test"));
    }

    private void answers(long second) {
        decided(second, new GuestEvent.GuestAnswering("db", "b", 8));
    }

    private void recovers(long second) {
        recovers(second, 75);
    }

    private void recovers(long second, long logTimeSeconds) {
        answers(second);
        decided(second, new GuestEvent.GuestRecovered(
                "db", "b", 8, Duration.ofSeconds(logTimeSeconds), null, null, null, null, null, Duration.ZERO, null));
    }

    private void wanted(long second, RequestedState state) {
        decided(second, new GuestEvent.GuestRequested("db", state));
    }

    private Duration silent() {
        return outages.all(new LastOutages.Moments() {

            @Override
            public Optional<Reading> reported(Decision decision) {
                return Optional.of(new Reading(NIGHT.plusSeconds(at.get(decision)), Map.of()));
            }

            @Override
            public Optional<Reading> lastBeat(Runner runner, Decision decision) {
                return runner.equals(RUNNER) ? Optional.of(new Reading(NIGHT, Map.of())) : Optional.empty();
            }
        }).get("db").silent();
    }

    @Test
    void aMoveThatWasOrderedLongBeforeLastsFromItsStopToItsAnswer() {
        ends(129, Ending.ASKED);
        recovers(131);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void ofALostNodeItsLastHeartbeatCountsWhateverPassedOnTheLog() {
        ends(470, Ending.LOST);
        recovers(488);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(488));
    }

    @Test
    void aGuestThatFailsAgainWhileItIsBroughtBackIsAwayFromTheFirstTimeOn() {
        decided(10, new GuestEvent.GuestUnanswering("db", "a", 7, "refused"));
        ends(12, Ending.FAILED);
        ends(20, Ending.FAILED);
        recovers(30, 20);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void aStopThatAPersonWantedIsNoPartOfTheNextOutage() {
        ends(10, Ending.ASKED);
        answers(1_000);
        ends(2_000, Ending.FAILED);
        recovers(2_003, 3);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void whileNobodyWantedItAGuestIsNotMissed() {
        wanted(8, RequestedState.STOPPED);
        ends(10, Ending.ASKED);
        wanted(46_800, RequestedState.STARTED);
        ends(46_805, Ending.FAILED);
        recovers(46_815, 10);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void whoAsksForItOnceMoreWhileItIsAwayEndsNoOutage() {
        ends(10, Ending.FAILED);
        wanted(20, RequestedState.STARTED);
        ends(25, Ending.FAILED);
        recovers(40, 30);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aGuestThatIsRemovedLeavesNothingToTheNextOfItsName() {
        ends(10, Ending.ASKED);
        decided(11, new GuestEvent.GuestRemoved("db"));
        ends(2_000, Ending.FAILED);
        recovers(2_003, 3);

        assertThat(silent()).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void howLongItWasIsNotKnownIfItBeganBeforeTheNewestDecisions() {
        ends(600, Ending.FAILED);
        recovers(630, 3_000);

        assertThat(silent()).isNull();
    }

    @Test
    void whatBeganBeforeTheNewestDecisionsIsNotKnown() {
        recovers(30);

        assertThat(silent()).isNull();
    }

    @Test
    void clocksThatContradictTheLogAreNotBelieved() {
        ends(5, Ending.LOST);
        recovers(6);

        assertThat(silent()).as("75 s have passed on the log").isNull();
    }

    @Test
    void aLiveMigrationIsNotTheLastOutageAndHidesNone() {
        migrates(10);
        assertThat(GuestLines.outage(outages.unmeasured().get("db"))).isNull();

        recovers(100);
        String real = GuestLines.outage(outages.unmeasured().get("db"));
        migrates(200);
        migrates(300);

        assertThat(GuestLines.outage(outages.unmeasured().get("db"))).isNotNull().isEqualTo(real);
        assertThat(outages.unmeasured().get("db").recovered().live()).isTrue();
    }

    private void migrates(long second) {
        answers(second);
        decided(second, new GuestEvent.GuestRecovered(
                "db", "b", 8, Duration.ofSeconds(1), null, null, null, Duration.ZERO, null, Duration.ZERO, null, true));
    }
}
