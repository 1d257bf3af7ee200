package dev.holdfast.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The reason of a stop stands on the log, and a node reads it: neither side may change it alone. */
class MoveSentenceTest {

    @Test
    void aMoveThatPeopleAskedForNamesItsTarget() {
        assertThat(Move.plannedTarget("switchover to b")).contains("b");
        assertThat(Move.plannedTarget(Move.Purpose.DRAIN.to("node-2").text())).contains("node-2");
    }

    @Test
    void everyOtherStopNamesNone() {
        assertThat(Move.plannedTarget("it is wanted stopped")).isEmpty();
        assertThat(Move.plannedTarget(Move.Purpose.RELOCATION.to("b").text())).isEmpty();
        assertThat(Move.plannedTarget("b is being shut down, and comes back with it")).isEmpty();
    }
}
