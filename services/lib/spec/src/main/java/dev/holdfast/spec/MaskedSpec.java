package dev.holdfast.spec;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.schemas.FieldProperties.Secret;
import dev.holdfast.schemas.FieldProperties;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** A specification without the {@link Passwords} that were written into it, and the way back. */
public final class MaskedSpec {

    /** Their clients take a password as {@code -pSECRET}. */
    private static final Pattern MYSQL = Pattern.compile("(.*/)?(mysql|mariadb)[\\w-]*");

    private interface Change {
        /** @param takenFor the name by which {@link Passwords} judges the text */
        String apply(String name, String takenFor, String text);
    }

    private MaskedSpec() {}

    public static GuestSpec of(GuestSpec spec) {
        return of(spec, _ -> Passwords.MASK);
    }

    /** @param standIn gives what is written for a password */
    public static GuestSpec of(GuestSpec spec, UnaryOperator<String> standIn) {
        return changed(spec, (_, takenFor, text) -> Passwords.masked(takenFor, text, standIn));
    }

    /**
     * Puts the passwords back into the masked texts that were left as they were shown.
     *
     * @param inForce null if there is no such guest
     * @throws InvalidGuestSpec if a mask is left
     */
    public static GuestSpec restored(GuestSpec edited, GuestSpec inForce) {
        Map<List<String>, Set<String>> originals = new HashMap<>();
        if (inForce != null) {
            changed(inForce, (name, takenFor, text) -> {
                originals.computeIfAbsent(List.of(name, Passwords.masked(takenFor, text, _ -> Passwords.MASK)), _ -> new HashSet<>()).add(text);
                return text;
            });
        }
        return changed(edited, (name, _, text) -> {
            if (!text.contains(Passwords.MASK)) {
                return text;
            }
            Set<String> fitting = originals.getOrDefault(List.of(name, text), Set.of());
            if (fitting.size() != 1) {
                throw new InvalidGuestSpec(List.of(new Violation(name, Passwords.MASK,
                        "is no password: write the real one, or take the file from 'guest show --with-passwords'")));
            }
            return fitting.iterator().next();
        });
    }

    /** Changes the texts of all fields that the schema calls secret. */
    private static GuestSpec changed(GuestSpec spec, Change change) {
        return changed("", spec, change);
    }

    private static <R extends Record> R changed(String section, R record, Change change) {
        RecordBuilder<R> values = RecordBuilder.from(record);
        boolean isChanged = false;
        for (Field field : RecordYaml.fields(record.getClass())) {
            Object before = values.get(field.name());
            Object after = changed(field, field.pathIn(section), before, change);
            values.set(field.name(), after);
            isChanged |= !Objects.equals(before, after);
        }
        return isChanged ? values.build() : record;
    }

    @SuppressWarnings("unchecked")
    private static Object changed(Field field, String path, Object value, Change change) {
        if (value instanceof Record inner) {
            return changed(path, inner, change);
        } else if (!field.form().records().isEmpty()) {
            return value instanceof List<?> all ? all.stream().map(each -> changed(path, (Record) each, change)).toList() : null;
        }
        Secret secret = FieldProperties.of(field.component()).secret();
        BinaryOperator<String> ofText = (name, text) -> change.apply(name, secret == Secret.YES ? "password" : name, text);
        return value == null || secret == Secret.NO ? value : switch (value) {
            case String text -> ofText.apply(path, text);
            case List<?> command -> changed(path, (List<String>) command, ofText);
            case Map<?, ?> named -> {
                Map<String, String> texts = new TreeMap<>((Map<String, String>) named);
                texts.replaceAll((name, text) -> ofText.apply(path + "." + name, text));
                yield texts;
            }
            default -> throw new IllegalStateException(path + " is no text, so it cannot be secret");
        };
    }

    private static List<String> changed(String field, List<String> command, BinaryOperator<String> change) {
        List<String> changed = new ArrayList<>();
        String name = field;
        for (String argument : command) {
            changed.add(argument.startsWith("-p") && MYSQL.matcher(command.getFirst()).matches()
                    ? "-p" + change.apply(field + ".password", argument.substring(2))
                    : change.apply(name, argument));
            name = argument.startsWith("-") && Passwords.isName(argument) ? argument : field;
        }
        return changed;
    }
}
