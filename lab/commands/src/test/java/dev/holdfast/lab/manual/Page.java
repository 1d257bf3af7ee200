package dev.holdfast.lab.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A Markdown page, divided into its prose and the lines of its code blocks. */
record Page(Path file, String prose, List<String> code) {

    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

    static Page read(Path file) {
        try {
            return of(file, Files.readString(file));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static Page of(Path file, String text) {
        StringBuilder prose = new StringBuilder();
        List<String> code = new ArrayList<>();
        boolean inCode = false;
        for (String line : text.lines().toList()) {
            if (line.strip().startsWith("```")) {
                inCode = !inCode;
            } else if (inCode) {
                code.add(line.strip());
            } else {
                prose.append(line).append('\n');
            }
        }
        return new Page(file, prose.toString(), code);
    }

    String name() {
        return file.getFileName().toString();
    }

    List<String> headings() {
        return found(HEADING);
    }

    /** The anchors that GitHub makes of the headings. */
    List<String> anchors() {
        return headings().stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", ""))
                .map(heading -> heading.replace(' ', '-'))
                .toList();
    }

    List<String> relativeLinks() {
        return found(LINK).stream().filter(target -> !target.contains("://")).toList();
    }

    /** The first group of each match in the prose. */
    List<String> found(Pattern pattern) {
        return pattern.matcher(prose).results().map(match -> match.group(1)).toList();
    }
}
