package dev.holdfast.alerts;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.AlertMessage.Kind;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.text.PlainText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One message as it leaves a node. Only its text is free: all else may stand in a header, and is reduced to plain
 * characters.
 *
 * @param id the same each time this message is sent, by whichever node
 * @param node the sender
 * @param headline fixed words, numbers and names
 * @param subjects what it is about: {@code cluster}, {@code node/a}, {@code guest/db}
 * @param text with passwords masked
 */
public record Alert(
        String id, String cluster, String node, Kind kind, String headline, List<String> subjects, String text) {

    private static final int MOST_CHARACTERS = 16_000;
    private static final int LONGEST_HEADER = 200;

    public Alert {
        id = name(id);
        cluster = name(cluster);
        node = name(node);
        headline = cut(headline, LONGEST_HEADER).replaceAll("[^A-Za-z0-9 .,:;()'_-]", " ");
        subjects = subjects.stream().map(Alert::name).distinct().toList();
        text = cut(Passwords.masked(PlainText.lines(text)), MOST_CHARACTERS).strip();
    }

    /** A message that the log has ordered. */
    static Alert of(AlertMessage message, String cluster, String node) {
        List<String> subjects = message.troubles().stream()
                .map(trouble -> subject(trouble.subject()))
                .toList();
        return new Alert(message.id(), cluster, node, message.kind(), message.subject(), subjects, message.body());
    }

    static String subject(Subject subject) {
        return subject.equals(Subject.CLUSTER)
                ? subject.name()
                : subject.kind().name().toLowerCase(Locale.ROOT) + "/" + subject.name();
    }

    private static String name(String text) {
        return cut(text, LONGEST_HEADER).replaceAll("[^A-Za-z0-9._/-]", "-");
    }

    private static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most - 3) + "...";
    }

    String title() {
        return "[Holdfast " + cluster + "] " + headline;
    }

    /** The text, the link to the console and the sender. */
    String body(Optional<String> console) {
        return text + "\n\n" + console.map(link -> "Console: " + link + "\n").orElse("") + "Sent by node " + node
                + " of cluster " + cluster + ".";
    }
}
