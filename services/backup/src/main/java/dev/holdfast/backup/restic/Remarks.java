package dev.holdfast.backup.restic;

import dev.holdfast.backup.remote.Target;
import java.util.ArrayList;
import java.util.List;

/** What restic wrote on stderr, without secrets: its first and its last lines. */
final class Remarks {

    private static final int LINES_AT_EACH_END = 8;
    private static final int MOST_CHARACTERS = 400;

    private final Target target;
    private final List<String> lines = new ArrayList<>();

    Remarks(Target target) {
        this.target = target;
    }

    synchronized void add(String written) {
        String line = target.scrubbed(written).replaceAll("\\e\\[\\d*[A-Za-z]", "").replaceAll("\\p{Cntrl}", " ").strip();
        // restic follows some errors with the functions and source files that they came through.
        if (line.isEmpty() || line.matches("(github\\.com/|main\\.|runtime\\.|golang\\.org/)\\S+|\\S+\\.(go|s):\\d+")) {
            return;
        }
        if (lines.size() == 2 * LINES_AT_EACH_END) {
            lines.remove(LINES_AT_EACH_END);
        }
        int half = MOST_CHARACTERS / 2;
        lines.add(line.length() > MOST_CHARACTERS ? line.substring(0, half) + " ... " + line.substring(line.length() - half) : line);
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }
}
