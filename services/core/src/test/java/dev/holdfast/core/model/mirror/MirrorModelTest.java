package dev.holdfast.core.model.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import dev.holdfast.core.model.mirror.MirrorModel.Mistake;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class MirrorModelTest {
    private static final int MOST_STATES = 300_000;
    private static final int FAULTS = 2;
    private static final int RESTARTS = 2;

    @Test
    void theLogNeverCountsOnAMirrorThatLacksAWriteAndPlannedWorkLeavesNoGap() {
        Outcome outcome = Checker.explore(new MirrorModel(Mistake.NONE, FAULTS, RESTARTS), MOST_STATES);

        assertThat(outcome.holds()).as(outcome.toString()).isTrue();
        assertThat(outcome.taken())
                .containsKeys("a snapshot arrives", "the service restarts", "the mirror process dies");
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void withoutAnyClauseItDoes(Mistake mistake) {
        Outcome outcome = Checker.explore(new MirrorModel(mistake, FAULTS, RESTARTS), MOST_STATES);

        assertThat(outcome.violation()).as(outcome.toString()).contains("lacks a write");
    }
}
