package dev.holdfast.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CutRule.Facts;
import dev.holdfast.core.safety.CutRule.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutRuleTest {

    private static final Incarnation VICTIM = new Incarnation(3, 1);
    private static final Incarnation OWN = new Incarnation(5, 2);
    private static final FenceNode ORDER = order(CutPurpose.FAILURE);

    @Test
    void onlyTheIncarnationThatIsNamedCuts() {
        assertThat(CutRule.judge(ORDER, new Facts("b", OWN, true, 0, VICTIM, 100)))
                .isEqualTo(Verdict.CARRY_OUT);
        assertThat(List.of(
                        new Facts("c", OWN, true, 0, VICTIM, 100),
                        new Facts("b", new Incarnation(5, 3), true, 0, VICTIM, 100),
                        new Facts("b", null, true, 0, VICTIM, 100)))
                .allMatch(facts -> CutRule.judge(ORDER, facts) == Verdict.NOT_ASKED);
    }

    @Test
    void anOrderIsCarriedOutOnceAndOnlyWithALease() {
        assertThat(CutRule.judge(ORDER, new Facts("b", OWN, true, 46, null, -1)))
                .isEqualTo(Verdict.CARRY_OUT);
        assertThat(CutRule.judge(ORDER, new Facts("b", OWN, true, 47, null, -1)))
                .isEqualTo(Verdict.CLOSED);
        assertThat(CutRule.judge(ORDER, new Facts("b", OWN, false, 0, null, -1)))
                .isEqualTo(Verdict.NO_LEASE);
    }

    @Test
    void aLaterHeartbeatStopsOnlyACutForSilence() {
        Facts beats = new Facts("b", OWN, true, 0, VICTIM, 101);
        assertThat(CutRule.judge(ORDER, beats)).isEqualTo(Verdict.VICTIM_BEATS);
        assertThat(CutRule.judge(order(CutPurpose.TEST), beats)).isEqualTo(Verdict.CARRY_OUT);
        assertThat(CutRule.judge(order(CutPurpose.BY_HAND), beats)).isEqualTo(Verdict.CARRY_OUT);
        assertThat(CutRule.judge(new PowerOnNode("a", 47, "b", OWN, List.of("bmc"), ""), beats))
                .isEqualTo(Verdict.CARRY_OUT);
    }

    @Test
    void aNewerIncarnationStopsEveryCutWhateverItsOffset() {
        Facts anew = new Facts("b", OWN, true, 0, new Incarnation(4, 1), 7);
        assertThat(CutPurpose.values())
                .allMatch(purpose -> CutRule.judge(order(purpose), anew) == Verdict.VICTIM_BEATS);
    }

    private static FenceNode order(CutPurpose purpose) {
        return new FenceNode("a", VICTIM, "silent", 47, "b", OWN, 100, List.of("bmc"), purpose);
    }
}
