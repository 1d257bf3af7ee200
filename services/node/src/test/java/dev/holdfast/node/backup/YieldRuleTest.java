package dev.holdfast.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.backup.work.YieldRule;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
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
        assertThat(rule.reason(before, false, Duration.ofSeconds(5), LEASE)).isEmpty();
    }

    @Test
    void itGivesWayWithLessThanHalfOfTheLeaseAndWhenTheNodeStops() {
        assertThat(rule.reason(before, false, Duration.ofMillis(4_999), LEASE))
                .contains("the heartbeats of node b are acknowledged late");
        assertThat(rule.reason(before, true, LEASE, LEASE)).contains("node b is stopping");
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
    void theMarginOfAnotherProcessIsReadFromItsMetrics() {
        assertThat(
                        ScrapedMargin.in(
                                "# TYPE holdfast_lease_margin_seconds gauge\nholdfast_lease_margin_seconds{node=\"b\"} 9.25\nx 1\n"))
                .contains(Duration.ofMillis(9_250));
        assertThat(ScrapedMargin.in("holdfast_guard_margin_seconds{node=\"b\"} 4.0\n"))
                .isEmpty();
    }

    private Optional<String> reasonIn(GuestPhase phase) {
        return rule.reason(List.of(TestGuests.guest(DB, phase, null)), false, LEASE, LEASE);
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
