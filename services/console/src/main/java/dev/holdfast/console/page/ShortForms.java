package dev.holdfast.console.page;

import java.util.regex.Pattern;

/** Leaves out of the log's sentences what only a program needs. The command {@code events} shows them whole. */
public final class ShortForms {
    private static final Pattern NAME_TWICE = Pattern.compile("(?<!\\S)(\\S{1,64}) \\(proven; says \\1\\)");
    private static final Pattern VIEWER_KEY = Pattern.compile("(port \\d+), key [0-9a-f]{64}");

    private ShortForms() {}

    public static String of(String text) {
        return VIEWER_KEY
                .matcher(NAME_TWICE.matcher(text).replaceAll("$1 (proven)"))
                .replaceAll("$1");
    }
}
