package dev.holdfast.core.model.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import dev.holdfast.core.plan.GrowthStep;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class GrowthModelTest {

    private static final int MOST_STATES = 100_000;

    private enum Mistake {
        NO_DISARMING(
                facts -> new GrowthStep.Facts(
                        facts.isAlone(), facts.areCertified(), facts.isAlone(), facts.isLogCopied()),
                "a lease runs"),
        NO_CERTIFICATES(
                facts -> new GrowthStep.Facts(facts.isAlone(), true, facts.isDisarmed(), facts.isLogCopied()),
                "without a certificate"),
        ARMED_BEFORE_THE_COPIES(
                facts -> new GrowthStep.Facts(facts.isAlone(), facts.areCertified(), facts.isDisarmed(), true),
                "a lease runs"),
        NEVER_ARMED(
                facts -> new GrowthStep.Facts(facts.isAlone(), facts.areCertified(), facts.isDisarmed(), false),
                "cannot be finished");

        private final UnaryOperator<GrowthStep.Facts> believed;
        private final String violation;

        Mistake(UnaryOperator<GrowthStep.Facts> believed, String violation) {
            this.believed = believed;
            this.violation = violation;
        }
    }

    @Test
    void afterAnyPowerCutsTheGrowthCanBeFinishedAndEndsNoGuest() {
        Outcome outcome = Checker.explore(new GrowthModel(GrowthStep::next, true), MOST_STATES);

        assertThat(outcome.trace()).as(outcome.toString()).isEmpty();
        assertThat(outcome.taken())
                .containsKeys(
                        "certify", "disarm", "change the voters", "arm", "a power cut", "it names the usual lease");
    }

    @ParameterizedTest
    @EnumSource
    void eachStepIsNeeded(Mistake mistake) {
        Outcome outcome =
                Checker.explore(new GrowthModel(mistake.believed.andThen(GrowthStep::next), true), MOST_STATES);

        assertThat(outcome.violation()).contains(mistake.violation);
    }

    @Test
    void theOrderOfANodesFilesIsNeeded() {
        assertThat(Checker.explore(new GrowthModel(GrowthStep::next, false), MOST_STATES)
                        .violation())
                .contains("lost log");
    }
}
