package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Which messages are due. All troubles with news of one kind share a message. News that is held back, by a silence or a
 * full outbox, stays with its trouble until it can be sent.
 */
final class DueNotifications {

    /** A guest may wait for a moment in any failover. */
    private static final Duration WAITS_FOR_GOOD = Duration.ofSeconds(10);

    private static final Duration FAILOVER_TOLD_WITHIN = Duration.ofMinutes(2);

    private DueNotifications() {}

    static void tell(Turn turn, AlertConditions symptoms) {
        if (turn.state().attention().silence() != null) {
            return;
        }
        Duration now = turn.state().clock().now();
        tell(
                turn,
                symptoms,
                AlertMessage.Kind.TROUBLE,
                trouble -> trouble.stage() == Trouble.Stage.OPEN
                        && (trouble.wellSince() == null
                                || trouble.lostAt() != null
                                        && !Troubles.hasPassed(FAILOVER_TOLD_WITHIN, trouble.lostAt(), now)));
        tell(
                turn,
                symptoms,
                AlertMessage.Kind.FAILOVER,
                trouble -> trouble.stage() == Trouble.Stage.TOLD
                        && hasFailedOver(turn.state(), trouble)
                        && isUpToDate(turn.state(), trouble));
        tell(
                turn,
                symptoms,
                AlertMessage.Kind.OVER,
                trouble -> trouble.stage() == Trouble.Stage.OVER && isUpToDate(turn.state(), trouble));
    }

    private static void tell(Turn turn, AlertConditions symptoms, AlertMessage.Kind kind, Predicate<Trouble> hasNews) {
        ClusterState state = turn.state();
        List<Trouble> troubles =
                state.attention().troubles().stream().filter(hasNews).toList();
        if (!troubles.isEmpty() && Deliveries.unsent(state, false) < Deliveries.MOST_MESSAGES) {
            Deliveries.sender(state, List.of())
                    .ifPresent(node ->
                            Deliveries.order(turn, AlertWords.message(state, kind, troubles, symptoms), node, 1));
        }
    }

    /** A later message must not overtake one that is still being tried. */
    private static boolean isUpToDate(ClusterState state, Trouble trouble) {
        return state.attention().outbox().stream()
                .noneMatch(each -> each.message().troubles().contains(trouble.id()));
    }

    private static boolean hasFailedOver(ClusterState state, Trouble trouble) {
        Duration now = state.clock().now();
        if (trouble.lostGuests().isEmpty()) {
            return false;
        }
        boolean waitsCount = Troubles.hasPassed(WAITS_FOR_GOOD, trouble.lostAt(), now);
        return Troubles.hasPassed(FAILOVER_TOLD_WITHIN, trouble.lostAt(), now)
                || trouble.lostGuests().stream()
                        .map(state.guests()::get)
                        .filter(Objects::nonNull)
                        .filter(GuestState::isWanted)
                        .allMatch(guest -> GuestFindings.answers(guest) || waitsCount && GuestFindings.isStuck(guest));
    }
}
