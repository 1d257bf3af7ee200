package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.StoredText;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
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
            return Answer.no("the settling time is " + DurationText.of(settle) + "; it must be from 1 s to 24 h");
        }
        if (!settle.equals(turn.state().attention().settle())) {
            turn.decide(Rule.OPERATOR, new AttentionEvent.AlertsEnabled(settle, StoredText.of(command.who())));
        }
        return Answer.yes("alerts are on; a trouble is over when it has been gone for " + DurationText.of(settle));
    }

    private static Answer disable(Turn turn, OperatorCommand command) {
        if (turn.state().attention().alertsOn()) {
            turn.decide(Rule.OPERATOR, new AttentionEvent.AlertsDisabled(StoredText.of(command.who())));
        }
        return Answer.yes("alerts are off");
    }

    private static Answer silence(Turn turn, OperatorCommand command, Duration duration) {
        Attention attention = turn.state().attention();
        String who = StoredText.of(command.who());
        if (!attention.alertsOn()) {
            return Answer.no("alerts are off, so there is nothing to silence");
        }
        if (duration.isNegative() || duration.compareTo(LONGEST_SILENCE) > 0) {
            return Answer.no(
                    "a silence of " + DurationText.of(duration) + " is not possible; it lasts 7 days (168 h) at most");
        }
        if (duration.isZero()) {
            if (attention.silence() != null) {
                turn.decide(Rule.OPERATOR, new AttentionEvent.SilenceEnded(who + " ended the silence"));
            }
            return Answer.yes("alerts are not silenced");
        }
        turn.decide(
                Rule.OPERATOR,
                new AttentionEvent.AlertsSilenced(new AlertSilence(
                        who,
                        StoredText.masked(command.why()),
                        command.at(),
                        duration,
                        turn.state().clock().now().plus(duration))));
        return Answer.yes(
                "alerts are silenced for " + DurationText.of(duration) + "; what is still wrong then is sent");
    }

    private static Answer test(Turn turn, OperatorCommand command, String asked) {
        ClusterState state = turn.state();
        if (asked != null && !state.isNode(asked)) {
            return Answer.no(Answer.noNode(state, asked));
        }
        String node =
                asked != null ? asked : Deliveries.sender(state, List.of()).orElse(null);
        if (node == null || !state.node(node).isLive()) {
            return Answer.no(node == null ? "no node is live" : node + " is not live, so it cannot send");
        }
        if (!command.id().equals(StoredText.of(command.id()))) {
            return Answer.no("the id of the command must be one short line, such as a UUID");
        }
        if (Deliveries.unsent(state, true) >= Deliveries.MOST_TESTS) {
            return Answer.no(Deliveries.MOST_TESTS + " test messages are under way; try again in a minute");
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
        return Answer.yes(node + " sends a test message");
    }
}
