package dev.holdfast.console.page;

import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Claim;
import dev.holdfast.view.output.Wording;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether a trouble would reach a person.
 *
 * @param word off, failing, silenced or on
 * @param notes sentences
 */
public record AlertStatus(String word, State state, List<String> notes) {

    static AlertStatus of(Situation situation) {
        Attention attention = situation.state().attention();
        AlertResult last = attention.lastResult();
        AlertSilence silence = attention.silence();
        List<String> notes = new ArrayList<>();
        if (!attention.alertsOn()) {
            notes.add(Wording.here("Nobody gets a message when something needs a person. "
                    + "To change that, see './holdfast alerts --help'."));
        }
        if (silence != null) {
            notes.add("Silenced by " + Claim.personOf(silence.who()) + " until about "
                    + Times.moment(silence.endsAbout(), situation.at())
                    + (silence.why().isBlank() ? "." : ": " + silence.why()));
        }
        if (last != null) {
            notes.add("The last message was " + (last.sent() ? "sent" : "not sent") + " by node " + last.node()
                    + (last.at() == null ? "" : " at " + Times.moment(last.at(), situation.at()))
                    + (last.detail().isBlank() ? "." : ": " + last.detail()));
        }
        if (!attention.outbox().isEmpty()) {
            notes.add("Messages waiting to be sent: " + attention.outbox().size() + ".");
        }
        State state = state(attention);
        return new AlertStatus(
                state.now(),
                state.in(situation),
                notes.stream().map(situation.reading().secrets()::masked).toList());
    }

    private static State state(Attention attention) {
        if (!attention.alertsOn()) {
            return new State("off", "off", "were off");
        }
        AlertResult last = attention.lastResult();
        if (last != null && !last.reachedAll()) {
            return new State("bad", "failing", "were failing");
        }
        return attention.silence() == null
                ? new State("ok", "on", "were on")
                : new State("warn", "silenced", "were silenced");
    }
}
