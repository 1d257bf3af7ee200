package dev.holdfast.core.model.outlet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Power fencing: with the rules F4 to F10 no guest runs twice in any order of events; without any of their clauses one does. */
class OutletModelTest {

    private static final int MOST_STATES = 300_000;

    /** Each with the steps of its shortest way to a double run. */
    private enum Weakened {
        REPORT_UNASKED(2),
        ORDER_NOT_COMPARED(5),
        SUCCESS_BEFORE_OFF(8),
        CACHED_STATUS(19),
        ONE_OUTLET(9),
        READ_AS_YOU_GO(13),
        ALREADY_OFF_COUNTS(11),
        UNTESTED_LEVEL(11),
        TRUST_KEPT(13);

        private final int steps;

        Weakened(int steps) {
            this.steps = steps;
        }
    }

    @Test
    void withTheRulesAsTheyAreNoGuestRunsTwice() {
        Outcome outcome = explore(Mistake.NONE, false);

        assertThat(outcome.holds()).as(outcome.toString()).isTrue();
        assertThat(outcome.states()).isEqualTo(51_219);
        assertThat(outcome.taken())
                .containsKeys("a report fences the victim", "the guest starts elsewhere", "the power is restored");
    }

    @ParameterizedTest
    @EnumSource
    void withoutAnyOfTheirClausesOneDoes(Weakened rule) {
        Outcome outcome = explore(Mistake.valueOf(rule.name()), false);

        assertThat(outcome.holds()).as(outcome.toString()).isFalse();
        assertThat(outcome.depth()).as(outcome.toString()).isEqualTo(rule.steps);
    }

    @Test
    void whileNoLevelLiesAHeartbeatNeedNotCloseTheOrder() {
        Outcome outcome = explore(Mistake.BEAT_LEAVES_ORDER_OPEN, false);

        assertThat(outcome.holds()).as(outcome.toString()).isTrue();
    }

    @Test
    void noRuleHelpsIfCablesAreMovedInSecret() {
        Outcome outcome = explore(Mistake.NONE, true);

        assertThat(outcome.trace())
                .as(outcome.toString())
                .anyMatch(step -> step.startsWith("cables are moved in secret"));
    }

    private static Outcome explore(Mistake mistake, boolean cablesMoveUnannounced) {
        return Checker.explore(new OutletModel(mistake, cablesMoveUnannounced), MOST_STATES);
    }
}
