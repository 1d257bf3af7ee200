package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.List;

/** What people ask about alerts and claims. */
public final class AttentionCommands {

    private static final Duration SHORTEST_SETTLE = Duration.ofSeconds(1);
    private static final Duration LONGEST_SETTLE = Duration.ofHours(24);
    private static final Duration LONGEST_SILENCE = Duration.ofDays(7);

    private AttentionCommands() {}

    public static Answer answer(Turn turn, OperatorCommand command, OperatorCommand.AttentionRequest request) {
        return switch (request) {
            case OperatorCommand.ClaimTrouble claim -> Claims.claim(turn, command, claim);
            case OperatorCommand.ReleaseTrouble release -> Claims.release(turn, command, release.subject());
            case OperatorCommand.EnableAlerts(Duration settle) ->
                enable(turn, command, settle == null ? Attention.DEFAULT_SETTLE : settle);
            case OperatorCommand.DisableAlerts _ -> disable(turn, command);
            case OperatorCommand.SilenceAlerts(Duration duration) -> silence(turn, command, duration);
            case OperatorCommand.TestAlert(String node) -> test(turn, command, node);
        };
    }

    private static Answer enable(Turn turn, OperatorCommand command, Duration settle) {
        if (settle.compareTo(SHORTEST_SETTLE) < 0 || settle.compareTo(LONGEST_SETTLE) > 0) {
            return Answer.no(Reason.of(
                    "settle-duration",
                    "the settling time is %s; it must be from 1 s to 24 h",
                    DurationText.of(settle)));
        }
        if (!settle.equals(turn.state().attention().settle())) {
            turn.decide(Rule.OPERATOR, new AttentionEvent.AlertsEnabled(settle, StoredText.of(command.who())));
        }
        return Answer.yes(Reason.of(
                "alerts-on", "alerts are on; a trouble is over when it has been gone for %s", DurationText.of(settle)));
    }

    private static Answer disable(Turn turn, OperatorCommand command) {
        if (turn.state().attention().alertsOn()) {
            turn.decide(Rule.OPERATOR, new AttentionEvent.AlertsDisabled(StoredText.of(command.who())));
        }
        return Answer.yes(Reason.of("alerts-off", "alerts are off"));
    }

    private static Answer silence(Turn turn, OperatorCommand command, Duration duration) {
        Attention attention = turn.state().attention();
        String who = StoredText.of(command.who());
        if (!attention.alertsOn()) {
            return Answer.no(Reason.of("nothing-to-silence", "alerts are off, so there is nothing to silence"));
        }
        if (duration.isNegative() || duration.compareTo(LONGEST_SILENCE) > 0) {
            return Answer.no(Reason.of(
                    "silence-duration",
                    "a silence of %s is not possible; it lasts 7 days (168 h) at most",
                    DurationText.of(duration)));
        }
        if (duration.isZero()) {
            if (attention.silence() != null) {
                turn.decide(
                        Rule.OPERATOR,
                        Reason.of("silence-ended-by", "%s ended the silence", who),
                        text -> new AttentionEvent.SilenceEnded(text));
            }
            return Answer.yes(Reason.of("not-silenced", "alerts are not silenced"));
        }
        turn.decide(
                Rule.OPERATOR,
                new AttentionEvent.AlertsSilenced(new AlertSilence(
                        who,
                        StoredText.masked(command.why()),
                        command.at(),
                        duration,
                        turn.state().clock().now().plus(duration))));
        return Answer.yes(Reason.of(
                "silenced", "alerts are silenced for %s; what is still wrong then is sent", DurationText.of(duration)));
    }

    private static Answer test(Turn turn, OperatorCommand command, String asked) {
        ClusterState state = turn.state();
        if (asked != null && !state.isNode(asked)) {
            return Answer.no(Answer.noNode(state, asked));
        }
        String node =
                asked != null ? asked : Deliveries.sender(state, List.of()).orElse(null);
        if (node == null || !state.node(node).isLive()) {
            return Answer.no(
                    node == null
                            ? Reason.of("no-live-node", "no node is live")
                            : Reason.of("sender-not-live", "%s is not live, so it cannot send", node));
        }
        if (!command.id().equals(StoredText.of(command.id()))) {
            return Answer.no(
                    Reason.of("invalid-command-id", "the id of the command must be one short line, such as a UUID"));
        }
        if (Deliveries.unsent(state, true) >= Deliveries.MOST_TESTS) {
            return Answer.no(Reason.of(
                    "too-many-test-alerts",
                    "%s test messages are under way; try again in a minute",
                    Deliveries.MOST_TESTS));
        }
        Deliveries.order(
                turn,
                new AlertMessage(
                        Deliveries.nextId(state),
                        AlertMessage.Kind.TEST,
                        "Test message from node " + node,
                        StoredText.of(command.who()) + " asked for this test. Nothing needs to be done.",
                        List.of(),
                        command.id()),
                node,
                1);
        return Answer.yes(Reason.of("test-alert-ordered", "node %s sends a test message", node)
                .formerly("%s sends a test message"));
    }
}
