package dev.holdfast.console.edit;

import dev.holdfast.core.guest.Passwords;
import dev.holdfast.schemas.FieldProperties.TakesEffect;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.KeyMeaning;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One key of a guest as an input of the form. What can hold a password is never in its text.
 *
 * @param name the key as {@code guest set} takes it, for example {@code machine.disks.0.size}
 * @param keys the schemas' keys of that name; several if it belongs to several kinds of its section
 * @param value as the guest's file has it; null if that leaves it out
 * @param hasSection whether the guest has the section or entry that it belongs to
 */
public record Input(String name, List<GuestKey> keys, Object value, boolean hasSection) {

    /** What it is at present, as the form shows it. */
    public String text() {
        boolean isSecret = key().isSecret();
        return switch (value) {
            case null -> hasSection && !choices().isEmpty() ? otherwise() : "";
            case Map<?, ?> named ->
                named.entrySet().stream()
                        .map(each -> each.getKey() + "=" + (isSecret ? Passwords.MASK : each.getValue()))
                        .collect(Collectors.joining("\n"));
            case List<?> all when all.isEmpty() -> "";
            case List<?> all
            when !isSecret -> all.stream().map(Object::toString).collect(Collectors.joining(", "));
            default -> isSecret ? Passwords.MASK : value.toString();
        };
    }

    /** The last part of its name, in words. */
    public String label() {
        String last = name.substring(name.lastIndexOf('.') + 1);
        return Wording.capitalized(last.replaceAll("(?<=.)([A-Z])", " $1").toLowerCase(Locale.ROOT));
    }

    /** What holds if it is left empty; empty if that cannot be written. */
    public String otherwise() {
        return key().otherwise();
    }

    /** Empty if it is typed. */
    public List<String> choices() {
        Field field = key().field();
        Class<?> type = field.component().getType();
        if (!field.form().records().isEmpty()) {
            return field.form().records().stream().map(RecordYaml::kindOf).toList();
        }
        return type.isEnum() || type == boolean.class || type == Boolean.class
                ? List.of(field.form().name().split(", "))
                : List.of();
    }

    /** Whether none of the choices is a choice too. */
    public boolean mayBeLeftOut() {
        return key().field().form().records().isEmpty()
                && (!hasSection || otherwise().isEmpty());
    }

    /** The arguments of a command may hold commas. */
    public boolean hasLines() {
        return is(Map.class) || is(List.class) && key().isSecret();
    }

    public boolean waitsForRestart() {
        return key().properties().takesEffect() == TakesEffect.NEXT_START;
    }

    /** What it means and how it is written. Values are in backticks. */
    public String help() {
        String how = is(Map.class)
                ? " One `NAME=value` a line."
                : !is(List.class) ? "" : hasLines() ? " One a line." : " Separate them by commas.";
        return KeyMeaning.of(keys)
                + how
                + (text().contains(Passwords.MASK) ? " Leave `" + Passwords.MASK + "` to keep a value." : "");
    }

    GuestKey key() {
        return keys.getFirst();
    }

    /** Whether its section may have it while it is of that kind. */
    boolean fits(String kind) {
        return keys.stream().anyMatch(key -> key.kind().map(kind::equals).orElse(true));
    }

    /**
     * The value that a person's text stands for; null for none.
     *
     * @throws Failure with the rule that it breaks
     */
    Object read(String text) {
        if (text.isEmpty()) {
            return null;
        } else if (is(Map.class)) {
            return mapping(text);
        }
        requireNoMask(text);
        if (!is(List.class)) {
            return text;
        }
        return parts(
                hasLines()
                        ? text.lines()
                        : Stream.of(text.replaceAll("^\\[|]$", "").split(",")));
    }

    private Map<String, Object> mapping(String text) {
        Map<?, ?> present = value instanceof Map<?, ?> named ? named : Map.of();
        Map<String, Object> named = new LinkedHashMap<>();
        for (String line : parts(text.lines())) {
            String[] sides = line.split("\\s*=\\s*", 2);
            if (sides.length < 2 || sides[0].isEmpty() || named.containsKey(sides[0])) {
                throw Failure.badInput("needs one NAME=value a line, and each name once");
            }
            if (sides[1].equals(Passwords.MASK) && present.containsKey(sides[0])) {
                named.put(sides[0], present.get(sides[0]));
            } else {
                requireNoMask(sides[1]);
                named.put(sides[0], sides[1]);
            }
        }
        return named;
    }

    private static void requireNoMask(String text) {
        if (text.contains(Passwords.MASK)) {
            throw Failure.badInput("cannot keep a part of a hidden value: leave " + Passwords.MASK
                    + " as it was, or type the whole new value");
        }
    }

    private static List<String> parts(Stream<String> texts) {
        return texts.map(String::strip).filter(part -> !part.isEmpty()).toList();
    }

    private boolean is(Class<?> type) {
        return key().field().component().getType() == type;
    }
}
