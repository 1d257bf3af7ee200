package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.RandomWorld;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.start.Agenda;
import dev.holdfast.core.decide.start.NextStep;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a turn learns without reading all guests is what it would learn by reading them. */
class GuestIndexesTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theIndexesAgreeWithTheGuestsAndNoGuestOffTheAgendaHasAStep(long seed) {
        RandomWorld world = new RandomWorld(seed, NODES.toArray(String[]::new));
        int passedOver = 0;
        for (int step = 0; step < 800; step++) {
            world.step();
            ClusterState state = world.cluster.state();
            NODES.forEach(node -> compare(state, node));
            passedOver += passedOver(state, world.cluster.inputs().getLast());
        }

        assertThat(world.starts).isGreaterThan(2);
        assertThat(passedOver).isPositive();
    }

    private static void compare(ClusterState state, String node) {
        Collection<GuestState> all = state.guests().values();
        assertThat(state.guestsOn(node))
                .isEqualTo(all.stream().filter(guest -> guest.mayRunOn(node)).toList());
        assertThat(state.load(node).guests())
                .isEqualTo(all.stream()
                        .filter(guest -> Candidates.takesRoomOn(guest, node))
                        .count());
        Incarnation now = state.node(node).incarnation();
        for (Incarnation asked : List.of(now, new Incarnation(now.boot(), now.k() + 1))) {
            assertThat(state.hasRunnerBefore(node, asked))
                    .isEqualTo(all.stream()
                            .flatMap(guest -> guest.runners().stream())
                            .anyMatch(runner -> runner.node().equals(node) && asked.isNewerThan(runner.incarnation())));
        }
    }

    private static int passedOver(ClusterState state, Input input) {
        Collection<String> agenda = Agenda.of(state);
        List<GuestState> others = state.guests().values().stream()
                .filter(guest -> !agenda.contains(guest.name()))
                .toList();
        Turn turn = new Turn(state, input);
        others.forEach(guest -> NextStep.take(turn, guest));
        assertThat(turn.decisions()).isEmpty();
        return others.size();
    }
}
