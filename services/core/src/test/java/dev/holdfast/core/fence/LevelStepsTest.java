package dev.holdfast.core.fence;

import static dev.holdfast.core.fence.Power.OFF;
import static dev.holdfast.core.fence.Power.ON;
import static dev.holdfast.core.fence.Power.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LevelStepsTest {

    private static final FenceLevel BMC = level("fence_ipmilan");
    private static final FenceLevel PDU = level("fence_apc_snmp", "4", "12");

    @Test
    void proofIsOffReadAfterOurOwnOff() {
        LevelSteps steps = LevelSteps.cut(BMC, Set.of());
        assertThat(runs(steps)).containsExactly("OFF ", "STATUS ");
        assertThat(after(steps, OFF).isProven()).isFalse();
        assertThat(after(steps, OFF, OFF).isProven()).isTrue();
        assertThat(after(steps, OFF, ON).failure()).isEqualTo("still on after it was switched off");
    }

    @Test
    void allOutletsGoOffBeforeAnyIsRead() {
        assertThat(runs(LevelSteps.cut(PDU, Set.of("4", "12"))))
                .containsExactly("OFF 4", "OFF 12", "STATUS 4", "STATUS 12");
    }

    @Test
    void anAgentThatCannotTellMustFirstReadEachOutletAsOn() {
        LevelSteps steps = LevelSteps.cut(PDU, Set.of("4"));
        assertThat(runs(steps)).startsWith("STATUS 12", "OFF 4");
        assertThat(after(steps, OFF).failure()).startsWith("outlet 12: read as off before it was switched");
        assertThat(after(steps, ON, OFF, OFF, OFF, OFF).isProven()).isTrue();
    }

    @Test
    void aRunThatFailsEndsTheLevelWithoutProof() {
        LevelSteps failed = after(LevelSteps.cut(PDU, Set.of("4", "12")), OFF, UNKNOWN);
        assertThat(failed.isOver()).isTrue();
        assertThat(failed.isProven()).isFalse();
        assertThat(failed.failure()).isEqualTo("outlet 12: no answer");
    }

    @Test
    void theLongestTimeCountsEveryRunAndTheHeadStart() {
        assertThat(LevelSteps.longest(List.of(BMC))).hasSeconds(10);
        assertThat(LevelSteps.longest(List.of(BMC, PDU))).hasSeconds(31);
        assertThat(LevelSteps.longest(List.of(PDU, BMC))).hasSeconds(30);
    }

    private static LevelSteps after(LevelSteps steps, Power... answers) {
        LevelSteps now = steps;
        for (Power answer : answers) {
            now = now.after(answer, "no answer");
        }
        return now;
    }

    private static List<String> runs(LevelSteps steps) {
        return steps.todo().stream()
                .map(run -> run.action() + " " + run.outlet())
                .toList();
    }

    private static FenceLevel level(String agent, String... outlets) {
        return new FenceLevel("one", agent, Map.of(), Map.of(), List.of(outlets), Duration.ofSeconds(5));
    }
}
