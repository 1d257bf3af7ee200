package dev.holdfast.console.act;

import dev.holdfast.console.http.Request;
import dev.holdfast.core.text.PlainText;

/**
 * What a person entered into a form. What was left out is empty.
 *
 * @param confirm the name of the node that is said to be off
 */
public record Typed(String choice, String why, String who, String confirm) {

    /** Characters of a reason. */
    public static final int LONGEST_REASON = 200;

    /** Characters of a name. */
    public static final int LONGEST_NAME = 60;

    static Typed nothing(String who) {
        return new Typed("", "", who, "");
    }

    static Typed of(Request form) {
        return new Typed(field(form, "choice"), field(form, "why"), field(form, "who"), field(form, "confirm"));
    }

    private static String field(Request form, String name) {
        return PlainText.line(form.parameter(name).orElse("")).strip();
    }
}
