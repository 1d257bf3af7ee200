package dev.holdfast.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A line of one of the suite's files that is neither empty nor a comment. */
record Line(Path file, int number, String text) {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    static List<Line> read(Path file) throws IOException {
        List<String> all = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .replace(BYTE_ORDER_MARK, "")
                .lines()
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            String text = all.get(i).strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                lines.add(new Line(file, i + 1, text));
            }
        }
        return lines;
    }

    List<String> words() {
        return List.of(text.split("\\s+"));
    }

    /** All behind the first word. */
    String rest() {
        return text.replaceFirst("\\S+\\s*", "");
    }

    Pattern pattern(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException wrong) {
            throw wrong("'" + expression + "' is no regular expression: " + wrong.getDescription());
        }
    }

    BadInput wrong(String reason) {
        return new BadInput(file.getFileName() + ", line " + number + ": " + reason);
    }
}
