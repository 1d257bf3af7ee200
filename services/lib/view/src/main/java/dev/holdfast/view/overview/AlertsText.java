package dev.holdfast.view.overview;

import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.output.Fields;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of alerts, for people and for programs.
 *
 * @param asOf when the cluster last decided
 */
public record AlertsText(Attention alerts, Instant asOf) {

    public String text() {
        List<String> lines = new ArrayList<>();
        AlertSilence silence = alerts.silence();
        lines.add(
                alerts.alertsOn()
                        ? "Alerts are on. A trouble is over when it has been gone for "
                                + DurationText.of(alerts.settle()) + "."
                        : "Alerts are off. Turn them on with: ./holdfast alerts set FILE");
        if (silence != null) {
            lines.add("Silenced until about " + seconds(silence.endsAbout()) + " by " + plain(silence.who()) + ": "
                    + plain(silence.why()));
        }
        if (alerts.alertsOn()) {
            lines.add("Open troubles at " + seconds(asOf) + ":" + (open().isEmpty() ? " none" : ""));
        }
        open().forEach(trouble -> lines.add(
                "  " + plain(trouble.says()) + (trouble.wellSince() == null ? "" : " (gone, but not over yet)")));
        if (!alerts.outbox().isEmpty()) {
            lines.add("Messages not sent yet: " + alerts.outbox().size());
        }
        lines.add("Last message: " + (alerts.lastResult() == null ? "none" : line(alerts.lastResult())));
        return String.join("\n", lines);
    }

    private static String line(AlertResult last) {
        return "\"" + last.subject() + "\" was " + (last.sent() ? "sent" : "NOT sent") + " by node " + last.node()
                + (last.at() == null ? "" : " at " + seconds(last.at())) + " (" + plain(last.detail()) + ")";
    }

    public Fields fields() {
        return Fields.of("on", alerts.alertsOn())
                .and("settle", alerts.settle())
                .and("silence", alerts.silence() == null ? null : fields(alerts.silence()))
                .and("troubles", open().stream().map(AlertsText::fields).toList())
                .and("unsent", alerts.outbox().size())
                .and("last", alerts.lastResult() == null ? null : fields(alerts.lastResult()))
                .and("asOf", asOf);
    }

    private static Fields fields(AlertSilence silence) {
        return Fields.of("until", silence.endsAbout()).and("who", silence.who()).and("why", plain(silence.why()));
    }

    private static Fields fields(Trouble trouble) {
        return Fields.of("kind", trouble.id().kind())
                .and("name", trouble.id().name())
                .and("says", plain(trouble.says()))
                .and("gone", trouble.wellSince() != null);
    }

    private static Fields fields(AlertResult last) {
        return Fields.of("id", last.messageId())
                .and("subject", last.subject())
                .and("node", last.node())
                .and("sent", last.sent())
                .and("detail", plain(last.detail()))
                .and("at", last.at());
    }

    private List<Trouble> open() {
        return alerts.troubles().stream().filter(Trouble::isOpen).toList();
    }

    private static String plain(String text) {
        return Passwords.masked(PlainText.line(text));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
