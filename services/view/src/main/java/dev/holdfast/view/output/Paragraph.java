package dev.holdfast.view.output;

import dev.holdfast.host.process.Command;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Breaks long sentences where a terminal ends. */
public final class Paragraph {

    /** Narrower ones are not worth the lines. */
    private static final int NARROWEST = 60;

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

    /** Columns of the terminal that is written to; 0 if it is none, or does not say. */
    public static int width() {
        if (System.console() == null || !System.console().isTerminal()) {
            return 0;
        }
        try {
            Command stty = Command.of("stty", "size").with(process -> process.redirectInput(new File("/dev/tty")));
            String[] size = stty.run().output().strip().split(" ");
            int columns = size.length == 2 ? Integer.parseInt(size[1]) : 0;
            return columns == 0 ? 0 : Math.max(NARROWEST, columns);
        } catch (IOException | NumberFormatException doesNotSay) {
            return 0;
        }
    }
}
