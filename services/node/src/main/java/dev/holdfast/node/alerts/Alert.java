package dev.holdfast.node.alerts;

import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.message.PlainText;
import java.util.List;
import java.util.Optional;

/**
 * One message. Only its text is free: all else may stand in a header, and is reduced to the characters of names.
 *
 * @param id the same each time this message is sent, by whichever node
 * @param node the sender
 * @param subjects the names of what it is about
 * @param text with passwords masked
 */
record Alert(String id, String cluster, String node, State state, List<String> subjects, String text) {

    static final int MOST_CHARACTERS = 8_000;
    private static final int LONGEST_NAME = 120;
    private static final int SUBJECTS_IN_TITLE = 3;

    /** What the message says of its subjects. */
    enum State {
        TROUBLE("Trouble"),
        OVER("Over"),
        TEST("Test");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    Alert {
        id = name(id);
        cluster = name(cluster);
        node = name(node);
        subjects = subjects.stream().map(Alert::name).distinct().toList();
        text = cut(Passwords.masked(PlainText.lines(text)), MOST_CHARACTERS);
    }

    private static String name(String text) {
        return cut(text, LONGEST_NAME).replaceAll("[^A-Za-z0-9._/-]", "-");
    }

    private static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most - 3) + "...";
    }

    /** For example {@code [Holdfast clinic] Trouble: b, shop-db}. */
    String title() {
        int more = subjects.size() - SUBJECTS_IN_TITLE;
        String named = String.join(", ", subjects.subList(0, Math.min(subjects.size(), SUBJECTS_IN_TITLE)));
        return "[Holdfast " + cluster + "] " + state.word + (named.isEmpty() ? "" : ": " + named)
                + (more > 0 ? " and " + more + " more" : "");
    }

    /** The text, the link to the console and the sender. */
    String body(Optional<String> console) {
        return text + "\n\n" + console.map(link -> "Console: " + link + "\n").orElse("") + "Sent by node " + node
                + " of cluster " + cluster + ".";
    }
}
