package dev.holdfast.core.text;

import java.util.regex.Pattern;

/** Text of users and strangers, made fit for a terminal or a log: control characters become blanks. */
public final class PlainText {

    private static final Pattern IN_A_LINE = Pattern.compile("[\\p{Cc}&&[^\\t]]+");
    private static final Pattern IN_LINES = Pattern.compile("[\\p{Cc}&&[^\\t\\n]]+");

    private PlainText() {}

    /** Tabs stay. */
    public static String line(String text) {
        return IN_A_LINE.matcher(text).replaceAll(" ");
    }

    /** Tabs and line breaks stay. */
    public static String lines(String text) {
        return IN_LINES.matcher(text).replaceAll(" ");
    }
}
