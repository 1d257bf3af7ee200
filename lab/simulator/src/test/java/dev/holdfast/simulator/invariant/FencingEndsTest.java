package dev.holdfast.simulator.invariant;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.invariant.power.FencingEnds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** No known mistake breaks this invariant, so this shows that it can fail. */
class FencingEndsTest {

    private static final PowerCut CUT = PowerCut.begun(CutPurpose.FAILURE, List.of("pdu"), Duration.ZERO);

    private final FencingEnds judge = new FencingEnds();

    @Test
    void aWrongLevelMustNotPassAndARightOneMust() {
        assertThatThrownBy(() -> judge.power(new PowerStep.Tested("a", "pdu", false, true)))
                .hasMessageContaining("leads elsewhere");
        assertThatThrownBy(() -> judge.power(new PowerStep.Tested("a", "pdu", true, false)))
                .hasMessageContaining("is not used");
    }

    @Test
    void aNodeMayStayOffOnlyIfTheLogSaysWhy() {
        assertThatCode(() -> settleWithNodeOff(CUT.withLeftOff("it was switched off by hand")))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> settleWithNodeOff(CUT)).hasMessageContaining("does not come to the end");
        assertThatThrownBy(() -> settleWithNodeOff(null)).hasMessage("a stays off, and nobody says so");
    }

    private void settleWithNodeOff(PowerCut off) {
        NodeState node = NodeState.absent("a").withFencing(NodeFencing.NONE.withOff(off));
        judge.power(new PowerStep.Settled(ClusterState.EMPTY.with(null, Map.of("a", node)), List.of("a")));
    }
}
