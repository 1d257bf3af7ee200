package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertDelivery;
import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Who sends a message: one live node at a time, until one reports that it has. When all have failed the next round
 * waits, 1 minute at first and twice as long each time, up to an hour. A test is tried once.
 */
final class Deliveries {

    static final int MOST_MESSAGES = 16;
    static final int MOST_TESTS = 4;

    /** About a day. */
    static final int MOST_ROUNDS = 30;

    private static final int LONGEST_PAUSE_MINUTES = 60;

    private Deliveries() {}

    /** Of the message that the next decision orders for the first time. */
    static String nextId(ClusterState state) {
        return (state.decisions() + 1) + "." + state.settings().clusterId();
    }

    static long unsent(ClusterState state, boolean tests) {
        return state.attention().outbox().stream()
                .filter(each -> isTest(each) == tests)
                .count();
    }

    /** A live node beside those; one that is not about to leave first, then the one that sent last. */
    static Optional<String> sender(ClusterState state, List<String> except) {
        AlertResult last = state.attention().lastResult();
        String proven = last != null && last.sent() ? last.node() : "";
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(node -> node.isLive() && !except.contains(node.name()))
                .sorted(Comparator.comparing((NodeState node) -> node.closed() != null)
                        .thenComparing(node -> !node.name().equals(proven)))
                .map(NodeState::name)
                .findFirst();
    }

    static void order(Turn turn, AlertMessage message, String node, int attempt) {
        turn.decide(
                Rule.ALERT,
                new AttentionEvent.AlertOrdered(
                        message, node, turn.state().node(node).incarnation(), attempt));
    }

    /** That a message was sent counts also when it comes late; a failure only of the attempt that is awaited. */
    static void take(Turn turn, AlertReport report) {
        AlertDelivery delivery =
                turn.state().attention().delivery(report.messageId()).orElse(null);
        if (delivery == null || !turn.state().isNode(report.node())) {
            return;
        }
        boolean isAwaited = report.attempt() == delivery.attempt()
                && report.node().equals(delivery.node())
                && report.incarnation().equals(delivery.incarnation());
        String detail = StoredText.masked(report.detail());
        if (report.sent()
                && (isAwaited
                        || report.attempt() < delivery.attempt()
                        || report.node().equals(delivery.node()))) {
            turn.decide(Rule.OWN_REPORT, answered(delivery, report.node(), true, detail, report.at(), null));
        } else if (isAwaited) {
            fail(turn, delivery, Reason.of("alert-not-sent", "%s", detail), report.at());
        }
    }

    static void followUp(Turn turn) {
        for (AlertDelivery delivery : turn.state().attention().outbox()) {
            boolean isDue = turn.state().clock().now().compareTo(delivery.due()) >= 0;
            if (delivery.incarnation() == null) {
                if (isDue) {
                    retry(turn, delivery);
                }
            } else if (!turn.state().node(delivery.node()).isActing(delivery.incarnation())) {
                fail(turn, delivery, Reason.of("sender-down", "the node went down before it reported"), null);
            } else if (isDue) {
                fail(
                        turn,
                        delivery,
                        Reason.of("sender-timeout", "no report within %s s", AlertDelivery.REPORT_WITHIN.toSeconds()),
                        null);
            }
        }
    }

    private static void fail(Turn turn, AlertDelivery delivery, Reason detail, Instant at) {
        Duration retryIn = retryIn(turn.state(), delivery);
        turn.decide(
                at == null ? Rule.ALERT : Rule.OWN_REPORT,
                detail,
                text -> answered(delivery, delivery.node(), false, text, at, retryIn));
        if (Duration.ZERO.equals(retryIn)) {
            retry(turn, delivery);
        }
    }

    private static AttentionEvent answered(
            AlertDelivery delivery, String node, boolean sent, String detail, Instant at, Duration retryIn) {
        AlertMessage message = delivery.message();
        return new AttentionEvent.AlertAnswered(
                new AlertResult(message.id(), message.commandId(), message.subject(), node, sent, detail, at, retryIn));
    }

    private static Duration retryIn(ClusterState state, AlertDelivery delivery) {
        if (isTest(delivery)) {
            return null;
        }
        if (sender(state, delivery.tried()).isPresent()) {
            return Duration.ZERO;
        }
        return delivery.rounds() + 1 >= MOST_ROUNDS
                ? null
                : Duration.ofMinutes(Math.min(1L << delivery.rounds(), LONGEST_PAUSE_MINUTES));
    }

    private static void retry(Turn turn, AlertDelivery delivery) {
        sender(turn.state(), delivery.tried())
                .ifPresent(node -> order(turn, delivery.message(), node, delivery.attempt() + 1));
    }

    private static boolean isTest(AlertDelivery delivery) {
        return delivery.message().kind() == AlertMessage.Kind.TEST;
    }
}
