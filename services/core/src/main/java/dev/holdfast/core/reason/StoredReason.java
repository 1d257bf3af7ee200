package dev.holdfast.core.reason;

import java.util.List;

/**
 * A {@link Reason} as a decision holds it.
 *
 * @param text the sentence, in the words of the release that decided
 */
public record StoredReason(String code, List<String> values, String text) {

    /** A regular expression for the code of a reason that stands in a value or in a {@link Reason#key}. */
    public static final String NESTED_CODE = "#[a-z0-9-]+\\(";

    public StoredReason {
        values = List.copyOf(values);
    }

    /** Whether the two differ in their words at most. */
    public boolean meansSameAs(StoredReason other) {
        return other != null && code.equals(other.code) && values.equals(other.values);
    }
}
