package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.lookup.NodeMemory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What node b keeps back from a proof. */
class SpareMemoryTest {

    private static final long GIB = 1L << 30;
    private static final NodeMemory MEMORY = new NodeMemory(8 * GIB, 4 * GIB);

    @Test
    void roomIsKeptForTheGuestsOfTheOneOtherNodeThatRunsMost() {
        List<GuestState> guests = List.of(
                TestGuests.runningOn("a", 1, TestGuests.spec("db", "memory: 2GiB")),
                TestGuests.runningOn("a", 2, TestGuests.spec("web", "")),
                TestGuests.runningOn("c", 3, TestGuests.spec("mail", "memory: 1GiB")),
                TestGuests.runningOn("b", 4, TestGuests.spec("own", "memory: 9GiB")));

        assertThat(SpareMemory.reserved("b", guests)).isEqualTo(2 * GIB + SpareMemory.ALLOWANCE_BYTES);
    }

    @Test
    void aGuestThatRunsNowhereCountsOnTopUnlessItIsStoppedOrCannotComeHere() {
        GuestSpec large = TestGuests.spec("large", "memory: 4GiB");
        List<GuestState> guests = List.of(
                TestGuests.runningOn("a", 1, TestGuests.spec("db", "memory: 2GiB")),
                TestGuests.guest(TestGuests.spec("new", "memory: 1GiB"), new GuestPhase.Idle(), null),
                TestGuests.guest(
                        large.with(GuestSpec::requestedState, RequestedState.STOPPED), new GuestPhase.Idle(), null),
                TestGuests.runningOn("a", 2, TestGuests.spec("far", "memory: 8GiB\nreplication: {targets: [a, c]}")));

        assertThat(SpareMemory.reserved("b", guests)).isEqualTo(3 * GIB);
    }

    @Test
    void aContainerHasNoMoreThanItsLimitLeaves() {
        assertThat(MEMORY.within("max\n", "")).isEqualTo(4 * GIB);
        assertThat(MEMORY.within(3 * GIB + "\n", "anon " + GIB + "\nfile 99\nanon_thp 5\n"))
                .isEqualTo(2 * GIB);
        assertThat(NodeMemory.of("", "").within("", "")).isZero();
    }
}
