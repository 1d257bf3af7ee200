package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.client.LeaseMargin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a proof on node b gives way. */
class YieldRuleTest {

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final GuestSpec DB = TestGuests.spec("db", "");

    private final List<GuestState> before = List.of(TestGuests.runningOn("b", 1, DB));
    private final YieldRule rule = new YieldRule("b", before);

    @Test
    void itGoesOnBesideGuestsThatRunAndHeartbeatsThatAreALittleSlow() {
        assertThat(rule.reason(before, false, exact(5_000), LEASE)).isEmpty();
    }

    @Test
    void itGivesWayWithLessThanHalfOfTheLeaseAndWhenTheNodeStops() {
        assertThat(rule.reason(before, false, exact(4_999), LEASE))
                .contains("the heartbeats of node b are acknowledged late");
        assertThat(rule.reason(before, true, exact(10_000), LEASE)).contains("node b is stopping");
    }

    @Test
    void itGivesWayAtEachStepOfAGuestsWayHereAndOfNoOther() {
        for (GuestPhase phase : wayTo("b")) {
            assertThat(reasonIn(phase)).as("%s", phase).contains("node b is to start guest db");
        }
        for (GuestPhase phase : wayTo("c")) {
            assertThat(reasonIn(phase)).as("%s", phase).isEmpty();
        }
    }

    @Test
    void besideAnOlderGuardItGoesOnUntilThatIsNoLongerFed() {
        assertThat(rule.reason(before, false, capped(1_000), LEASE)).isEmpty();
        assertThat(rule.reason(before, false, capped(750), LEASE)).isEmpty();
        assertThat(rule.reason(before, false, capped(499), LEASE)).isPresent();
    }

    private static LeaseMargin exact(long millis) {
        return new LeaseMargin(Duration.ofMillis(millis), false);
    }

    private static LeaseMargin capped(long millis) {
        return new LeaseMargin(Duration.ofMillis(millis), true);
    }

    private Optional<String> reasonIn(GuestPhase phase) {
        return rule.reason(List.of(TestGuests.guest(DB, phase, null)), false, exact(10_000), LEASE);
    }

    private static List<GuestPhase> wayTo(String node) {
        Runner runner = new Runner(node, TestGuests.FIRST, 2);
        return List.of(
                new GuestPhase.Handing(2, "a", TestGuests.FIRST, node, TestGuests.FIRST),
                new GuestPhase.Promoting(2, node, TestGuests.FIRST),
                new GuestPhase.Promoted(2, node, TestGuests.FIRST),
                new GuestPhase.Starting(runner),
                new GuestPhase.Running(runner, false, null));
    }
}
