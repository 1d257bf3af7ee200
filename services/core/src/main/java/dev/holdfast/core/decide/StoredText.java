package dev.holdfast.core.decide;

import dev.holdfast.core.message.PlainText;

/** Free text as it goes into the state: one line of limited length. */
final class StoredText {

    private static final int LONGEST = 240;

    private StoredText() {}

    /** Cut between characters: half a surrogate pair would not come back from the journal as it was. */
    static String of(String text) {
        String line = PlainText.line(text).strip();
        return line.codePointCount(0, line.length()) <= LONGEST
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST)) + "...";
    }
}
