package dev.holdfast.backup.restic;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.backup.remote.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What restic wrote on stderr: its first and its last lines. */
final class ResticStderr {

    /**
     * One line.
     *
     * @param written may hold secrets. Reasons are looked for here, because a password may be a word of restic's message
     * @param shown short, and without secrets
     */
    record Line(String written, String shown) {

        @Override
        public String toString() {
            return shown;
        }
    }

    private static final int LINES_AT_EACH_END = 8;
    private static final int MOST_CHARACTERS = 400;
    /** restic follows some errors with the functions and source files that they came through. */
    private static final Pattern STACK =
            Pattern.compile("(github\\.com/|main\\.|runtime\\.|golang\\.org/)\\S+|\\S+\\.(go|s):\\d+");

    private final Target target;
    private final List<Line> lines = new ArrayList<>();

    ResticStderr(Target target) {
        this.target = target;
    }

    synchronized void add(String printed) {
        String written = unwrapped(printed.replaceAll("\\e\\[\\d*[A-Za-z]", "").strip());
        if (written.isEmpty() || STACK.matcher(written).matches()) {
            return;
        }
        if (lines.size() == 2 * LINES_AT_EACH_END) {
            lines.remove(LINES_AT_EACH_END);
        }
        lines.add(new Line(
                shortened(written, 4 * MOST_CHARACTERS), shortened(target.scrubbed(written), MOST_CHARACTERS)));
    }

    synchronized List<Line> lines() {
        return List.copyOf(lines);
    }

    /** With {@code --json}, errors come as objects. */
    private static String unwrapped(String line) {
        if (!line.startsWith("{")) {
            return line;
        }
        JsonNode error = BackupOutput.parsed(line);
        if (error.path("message").isTextual()) {
            return error.path("message").asText();
        }
        JsonNode message = error.path("error").path("message");
        return message.isTextual() ? (error.path("item").asText() + " " + message.asText()).strip() : line;
    }

    private static String shortened(String text, int most) {
        String line = text.replaceAll("\\p{Cntrl}+", " ");
        return line.length() > most
                ? line.substring(0, most / 2) + " ... " + line.substring(line.length() - most / 2)
                : line;
    }
}
