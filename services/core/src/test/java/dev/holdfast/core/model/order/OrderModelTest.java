package dev.holdfast.core.model.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.model.Checker;
import dev.holdfast.core.model.Outcome;
import dev.holdfast.core.model.order.OrderModel.Mistake;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** F3 and F11: no order cuts a node whose power was restored, and without any one of their clauses an order does. */
class OrderModelTest {
    private static final int MOST_STATES = 300_000;

    /** Each with the steps of its shortest way to a late cut. */
    private enum Weakened {
        BEGUN_AT_ANY_TIME(11),
        NO_WAIT_FOR_THE_BEGIN(7),
        ANSWERED_COUNTS_FROM_THE_ORDER(7),
        NO_WAIT_FOR_THE_DEVICE(5);

        private final int steps;

        Weakened(int steps) {
            this.steps = steps;
        }
    }

    @Test
    void noOrderCutsAfterThePowerWasRestored() {
        Outcome outcome = Checker.explore(new OrderModel(Mistake.NONE), MOST_STATES);

        assertThat(outcome.holds()).as(outcome.toString()).isTrue();
        assertThat(outcome.taken())
                .containsKeys("it begins the order", "the order is answered without a proof", "the power is restored");
    }

    @ParameterizedTest
    @EnumSource
    void withoutAnyClauseOneDoes(Weakened rule) {
        Outcome outcome = Checker.explore(new OrderModel(Mistake.valueOf(rule.name())), MOST_STATES);

        assertThat(outcome.holds()).as(outcome.toString()).isFalse();
        assertThat(outcome.depth()).as(outcome.toString()).isEqualTo(rule.steps);
    }
}
