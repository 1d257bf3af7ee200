package dev.holdfast.view.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.state.NodeEdit;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** In a cluster of a, b and c, whose guest db runs on a. */
class ReloadRefusalTest {
    private static final CostFacts WELL = Situation.well().facts();

    @Test
    void aNodeIsReloadedWhileTheOtherVotersKeepTheLog() {
        assertThat(ReloadRefusal.of("a", WELL)).isEmpty();
        assertThat(ReloadRefusal.of("b", whileBehind("b", false))).isEmpty();
    }

    @Test
    void aPersonMayLetTheLogStandStillWhileAllGuestsHavePromises() {
        ReloadRefusal refusal = ReloadRefusal.of("c", whileBehind("b", true)).orElseThrow();

        assertThat(refusal.why()).contains("the log would stand still, because b is");
        assertThat(refusal.mayBeForced()).isTrue();
        assertThat(refusal.mayPass()).isTrue();
    }

    @Test
    void nobodyMayLetItStandStillUnderGuestsWithoutPromises() {
        ReloadRefusal refusal = ReloadRefusal.of("c", whileBehind("b", false)).orElseThrow();

        assertThat(refusal.why()).contains("The guests of a would end");
        assertThat(refusal.mayBeForced()).isFalse();
    }

    private static CostFacts whileBehind(String voter, boolean isCovered) {
        NodeEdit a = new NodeEdit(WELL.state().node("a"));
        a.guard = new GuardReport(Map.of(), isCovered, Map.of(), null);
        return new CostFacts(WELL.state().withNode(a.done()), WELL.beats(), Set.of(), Set.of(voter));
    }
}
