package dev.holdfast.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.fault.Fault;
import dev.holdfast.simulator.mutation.Parts;
import dev.holdfast.simulator.world.Onlooker;
import dev.holdfast.simulator.world.Simulation;
import dev.holdfast.simulator.world.engine.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The inputs of simulated runs, decided upon once more with alerts on. */
class AlertsUnderFaultsTest {

    private static final String ENABLING = "alerts-on";

    private final Set<AlertMessage.Kind> ordered = EnumSet.noneOf(AlertMessage.Kind.class);

    @Test
    void everyOpenTroubleIsOrderedAtOnceAndNoOtherDecisionChanges() {
        for (long seed = 1; seed <= Budget.seeds(12, 2_000); seed++) {
            WithAlerts second = new WithAlerts();

            // Decisions about mirrors and planned work hold numbers of decisions, which alerts shift.
            Simulation.Result result = Simulation.run(
                    new Simulation.Order(seed, 3, Fault.assumedForPlainGuests(), Parts.REAL, Set.of()),
                    Story.untold(),
                    second);

            assertThat(result.violation()).as("seed %d", seed).isNull();
            int comparable = Math.min(firstEndOfATimer(second.with), firstEndOfATimer(second.without));
            assertThat(second.with.stream().limit(comparable).toList())
                    .as("seed %d", seed)
                    .isEqualTo(second.without.stream().limit(comparable).toList());
        }
        assertThat(ordered).contains(AlertMessage.Kind.TROUBLE, AlertMessage.Kind.FAILOVER, AlertMessage.Kind.OVER);
    }

    /**
     * Alerts add turns, and step the clock only in turns that decide nothing else. So a timer may end a turn sooner or later, and the
     * inputs of the first run then no longer fit the second.
     */
    private static int firstEndOfATimer(List<Event> events) {
        return IntStream.range(0, events.size())
                .filter(index -> events.get(index) instanceof SupervisionEvent.ErrorRetried
                        || events.get(index) instanceof SupervisionEvent.GuestMaintenanceEnded)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private final class WithAlerts implements Onlooker {

        private final List<Event> without = new ArrayList<>();
        private final List<Event> with = new ArrayList<>();
        private ClusterState state = ClusterState.EMPTY;

        @Override
        public void decided(long nanos, Decision decision) {
            without.add(decision.event());
        }

        @Override
        public void committed(long nanos, List<Input> inputs) {
            for (Input input : inputs) {
                Duration before = state.clock().now();
                decide(input);
                if (state.settings() != null && !state.attention().alertsOn()) {
                    read(new OperatorCommand(
                            ENABLING,
                            "somebody",
                            "",
                            Instant.EPOCH,
                            new OperatorCommand.EnableAlerts(Duration.ofSeconds(10))));
                }
                if (!state.clock().now().equals(before) && state.liveVoters() > 0) {
                    assertThat(state.attention().troubles())
                            .noneMatch(trouble -> trouble.stage() == Trouble.Stage.OPEN && trouble.wellSince() == null);
                }
            }
        }

        private void read(Message message) {
            decide(new Input(new Position("elsewhere", 0), false, "", message));
        }

        private void decide(Input input) {
            DecisionMaker.Outcome outcome = DecisionMaker.decide(state, input);
            state = outcome.state();
            outcome.decisions().stream().map(Decision::event).forEach(this::take);
        }

        /** The first node that is named fails, and the second sends. */
        private void take(Event event) {
            switch (event) {
                case AttentionEvent.AlertsFailed failed -> throw new AssertionError(failed.summary());
                case AttentionEvent.AlertOrdered order -> {
                    ordered.add(order.message().kind());
                    read(new AlertReport(
                            order.node(),
                            order.incarnation(),
                            order.message().id(),
                            order.attempt(),
                            order.attempt() > 1,
                            "",
                            Instant.EPOCH));
                }
                case AttentionEvent _ -> {}
                case ClusterEvent.CommandAnswered answer when answer.commandId().equals(ENABLING) -> {}
                default -> with.add(event);
            }
        }
    }
}
