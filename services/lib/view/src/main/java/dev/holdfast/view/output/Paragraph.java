package dev.holdfast.view.output;

import java.util.ArrayList;
import java.util.List;

/** Breaks long sentences where a terminal ends. */
public final class Paragraph {

    private Paragraph() {}

    /**
     * The text in lines of at most that width, the later ones indented. A word that is longer stays whole: it may be a path.
     *
     * @param width 0 for any
     */
    public static List<String> lines(String text, int width, int indent) {
        if (width == 0) {
            return List.of(text);
        }
        List<String> lines = new ArrayList<>();
        String words = text.stripLeading();
        StringBuilder line = new StringBuilder(" ".repeat(text.length() - words.length()));
        boolean begins = true;
        for (String word : words.split(" ")) {
            if (!begins && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line = new StringBuilder(" ".repeat(indent));
                begins = true;
            }
            line.append(begins ? "" : " ").append(word);
            begins = false;
        }
        lines.add(line.toString());
        return lines;
    }
}
