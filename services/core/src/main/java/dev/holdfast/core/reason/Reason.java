package dev.holdfast.core.reason;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Why a rule decides or refuses something: a code, values, and a sentence that shows them. A replay compares the code and the
 * values, so a released code keeps its meaning, its values and their order. The sentence may change: see {@link #formerly}.
 *
 * <p>Nothing is formatted until it is asked for, because most refusals are only compared with null.
 */
public final class Reason {

    private final String code;
    private final String template;
    private final String originalTemplate;
    private final List<Object> values;

    private record Joined(String separator, List<?> items) {}

    private Reason(String code, String template, String originalTemplate, List<Object> values) {
        this.code = code;
        this.template = template;
        this.originalTemplate = originalTemplate;
        this.values = values;
    }

    /**
     * @param code in kebab-case; one code has one template
     * @param template {@code %s} is the next value and {@code %2$s} the second one; any other {@code %} is itself
     * @param values immutable, and limited and masked as they may be stored; one may be another reason, or a {@link #join}
     */
    public static Reason of(String code, String template, Object... values) {
        return new Reason(code, template, template, Arrays.asList(values));
    }

    /** One value that lists names or reasons. The separator belongs to the sentence. */
    public static Object join(String separator, List<?> items) {
        return new Joined(separator, items);
    }

    /** Keeps the first wording of a reworded sentence. Rules 2 and 3 and alerts store it, and a replay compares it. */
    public Reason formerly(String original) {
        return new Reason(code, template, original, values);
    }

    /** With further values, which its sentence does not show. */
    public Reason withValues(List<?> more) {
        List<Object> all = new ArrayList<>(values);
        all.addAll(more);
        return new Reason(code, template, originalTemplate, all);
    }

    /** The sentence in this release's words. */
    public String text() {
        return appendText(new StringBuilder(), this, false).toString();
    }

    /** The sentence in its first wording. */
    public String originalText() {
        return appendText(new StringBuilder(), this, true).toString();
    }

    /** Null for null. */
    public static String textOf(Reason reason) {
        return reason == null ? null : reason.text();
    }

    /** Null for null. For findings, whose words alerts store. */
    public static String originalTextOf(Reason reason) {
        return reason == null ? null : reason.originalText();
    }

    /** Code and values in one string, without the sentence: {@code #no-replica(b)}. */
    public String key() {
        return appendKey(new StringBuilder(), this).toString();
    }

    /** Whether that {@link #key} is of a reason with that code. */
    public static boolean hasCode(String key, String code) {
        return key.startsWith("#" + code + "(");
    }

    /** As a decision holds it. A value that is a reason becomes its {@link #key}. */
    public StoredReason stored() {
        return new StoredReason(
                code,
                values.stream()
                        .map(value -> appendKey(new StringBuilder(), value).toString())
                        .toList(),
                text());
    }

    /** Not the sentence: as a part of a string, that could not be reworded. */
    @Override
    public String toString() {
        return key();
    }

    private static StringBuilder appendKey(StringBuilder out, Object value) {
        return switch (value) {
            case Reason reason ->
                appendKeys(out.append('#').append(reason.code).append('('), reason.values)
                        .append(')');
            case Joined joined -> appendKeys(out.append('['), joined.items()).append(']');
            case null, default -> out.append(value);
        };
    }

    private static StringBuilder appendKeys(StringBuilder out, List<?> values) {
        for (int i = 0; i < values.size(); i++) {
            appendKey(i == 0 ? out : out.append(", "), values.get(i));
        }
        return out;
    }

    private static StringBuilder appendText(StringBuilder out, Object value, boolean original) {
        switch (value) {
            case Reason reason -> reason.fillIn(out, original);
            case Joined(String separator, List<?> items) -> {
                for (int i = 0; i < items.size(); i++) {
                    appendText(i == 0 ? out : out.append(separator), items.get(i), original);
                }
            }
            case null, default -> out.append(value);
        }
        return out;
    }

    /** A placeholder without a value stays in the sentence: a slip in the words must not stop the decision maker. */
    private void fillIn(StringBuilder out, boolean original) {
        String words = original ? originalTemplate : template;
        int copied = 0;
        int next = 0;
        for (int at = words.indexOf('%'); at >= 0; at = words.indexOf('%', at + 1)) {
            boolean numbered = words.startsWith("$s", at + 2);
            int index = numbered ? words.charAt(at + 1) - '1' : words.startsWith("s", at + 1) ? next++ : -1;
            if (index >= 0 && index < values.size()) {
                appendText(out.append(words, copied, at), values.get(index), original);
                copied = at + (numbered ? "%1$s" : "%s").length();
            }
        }
        out.append(words, copied, words.length());
    }
}
