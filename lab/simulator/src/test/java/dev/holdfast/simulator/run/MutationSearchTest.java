package dev.holdfast.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.mutation.Mutation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the simulator does not see when it is there, it would not see in the product either. */
@Tag("long")
class MutationSearchTest {

    @ParameterizedTest
    @EnumSource
    void everyKnownMistakeIsSeen(Mutation mutation) {
        MutationSearch.Outcome outcome = MutationSearch.run(mutation, RecordedSeeds.of(mutation), MutationSearch.MOST_SEEDS, 3);

        assertThat(outcome.caught()).as(mutation.id() + ": " + mutation.sentence()).isTrue();
        assertThat(outcome.invariant()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "STRANGER_FOR_PARTNER, PlansAreKept", "MOVE_LEAVES_GROUP, PlansAreKept",
        "GROUP_STAYS_SPLIT, RulesAreRestored", "RIVALS_STAY, RulesAreRestored",
        "AFTER_LIMIT_IGNORED, WaitsAreJustified", "APART_PINS, WaitsAreJustified", "FAILED_PROMOTION_FORGOTTEN, WaitsAreJustified",
        "RULES_SKIP_COLD_START, ColdStartInTime", "RULES_FORGET_REFUSER, RefuserIsPassedOver",
        "PROMISE_TOO_SHORT, PromisesAreKept", "RELEASE_NOT_LATCHED, PromisesAreKept", "PROMISE_FROM_ARRIVAL, LeaseIsUnbroken",
        "PROMISE_IGNORED, EvidenceSuffices", "CUT_WHILE_HEARD, PromisesKeepGuests", "RESTART_NOT_AWAITED, PromisesKeepGuests",
        "GUARD_ENDS_WITH_SERVICES, PromisesKeepGuests", "PROMISED_LOSS_HIDDEN, StatedLossIsTrue",
        "ENDED_BY_TIME, ServingIsSpared", "SERVING_HIDDEN, ServingIsSpared", "DEAD_SERVES, StrandedIsMoved",
        "PROBES_IGNORED, StrandedIsMoved"
    })
    void aMistakeAboutRulesIsSeenByTheCheckThatIsMeantForIt(Mutation mutation, String invariant) {
        assertThat(MutationSearch.run(mutation, RecordedSeeds.of(mutation), MutationSearch.MOST_SEEDS, 3).invariant()).isEqualTo(invariant);
    }

    @ParameterizedTest
    @EnumSource
    void aMistakeIsLookedForUnderWhatIsTolerated(Mutation mutation) {
        assertThat(mutation.faults()).isNotEmpty().allMatch(Fault::isAssumed);
    }

    @Test
    void aMistakeThatNobodyKnowsIsRefusedWithTheKnownOnes() {
        assertThat(Mutation.named("all")).hasSize(Mutation.values().length);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Mutation.named("lease")).withMessageContaining("lease-from-ack");
    }
}
