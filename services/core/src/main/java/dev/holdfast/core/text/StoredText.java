package dev.holdfast.core.text;

import dev.holdfast.core.guest.Passwords;
import java.time.Duration;

/** Free text as it goes into the state: one line of limited length. */
public final class StoredText {

    private static final int LONGEST = 240;

    private StoredText() {}

    /** For text that may hold a password: what is left of one after the cut would not be recognized. */
    public static String masked(String text) {
        return of(Passwords.masked(PlainText.line(text)));
    }

    /** Cut between characters: half a surrogate pair would not come back from the journal as it was. */
    public static String of(String text) {
        return of(text, LONGEST);
    }

    public static String of(String text, int longest) {
        String line = PlainText.line(text).strip();
        return line.codePointCount(0, line.length()) <= longest
                ? line
                : line.substring(0, line.offsetByCodePoints(0, longest)) + "...";
    }

    /** In whole seconds, minutes or hours. */
    public static String span(Duration time) {
        long seconds = time.toSeconds();
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " m" : seconds / 3_600 + " h";
    }
}
