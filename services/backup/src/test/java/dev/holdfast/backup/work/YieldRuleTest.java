package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a proof on node b gives way. */
class YieldRuleTest {

    private static final GuestSpec DB = TestGuests.spec("db", "");

    private final List<GuestState> before = List.of(TestGuests.runningOn("b", 1, DB));
    private final YieldRule rule = new YieldRule("b", before);

    @Test
    void itGoesOnBesideGuestsThatRunUntilTheNodeStops() {
        assertThat(rule.reason(before, false)).isEmpty();
        assertThat(rule.reason(before, true)).contains("node b is stopping");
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

    private Optional<String> reasonIn(GuestPhase phase) {
        return rule.reason(List.of(TestGuests.guest(DB, phase, null)), false);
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
