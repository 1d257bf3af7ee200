package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.InvalidGuestSpec;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.schemas.FieldProperties.TakesEffect;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.GuestSpecText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What becomes of each field of the guest's file when it is changed while the guest runs. */
public final class NextStart {

    /** By the names in the file, as the schemas say. The entries of a list have no number here. */
    public static final Map<String, TakesEffect> FIELDS = GuestKey.all().stream()
            .collect(Collectors.toUnmodifiableMap(GuestKey::path, key -> key.properties().takesEffect(), (one, _) -> one));

    private NextStart() {}

    /** The changes that wait for the next start, of a machine's lists only their names; none if the guest does not run. */
    public static List<String> keys(GuestState known, GuestSpec changed) {
        if (known.runners().isEmpty()) {
            return List.of();
        }
        List<String> later = new ArrayList<>(keysBetween(known.spec(), changed));
        // It is not moved for that.
        if (!changed.nodes().allowed().equals(known.spec().nodes().allowed())
                && !changed.nodes().allows(known.runners().getFirst().node())) {
            later.add("nodes.allowed");
        }
        return later;
    }

    static List<String> between(GuestSpec running, GuestSpec changed) {
        return withOneMachine(keysBetween(running, changed));
    }

    /** As JSON has always named them: all keys of a machine as one. */
    public static List<String> withOneMachine(List<String> keys) {
        return keys.stream().map(key -> key.startsWith("machine.") ? "machine" : key).distinct().toList();
    }

    private static List<String> keysBetween(GuestSpec running, GuestSpec changed) {
        Map<String, List<Object>> before = fields(running);
        Map<String, List<Object>> after = fields(changed);
        return Stream.concat(
                        Stream.concat(after.keySet().stream(), before.keySet().stream())
                                .filter(field -> !Objects.equals(before.get(field), after.get(field)))
                                .filter(field -> FIELDS.get(field) == TakesEffect.NEXT_START)
                                .map(field -> field.replaceFirst("^(machine\\.\\w+)\\..*", "$1")),
                        Stream.of("probe").filter(_ -> !fits(running, changed)))
                .distinct()
                .toList();
    }

    /** A probe may need something else that has changed with it, as an agent. */
    private static boolean fits(GuestSpec running, GuestSpec changed) {
        try {
            running.with(GuestSpec::probe, changed.probe());
            return true;
        } catch (InvalidGuestSpec ofNextStart) {
            return false;
        }
    }

    /** Per field its value; in a list of sections one for each entry that has it, with the entry's number. */
    static Map<String, List<Object>> fields(GuestSpec spec) {
        Map<String, List<Object>> fields = new LinkedHashMap<>();
        GuestSpecText.fields(spec).forEach((name, value) -> collect(name, 0, value, fields));
        return fields;
    }

    private static void collect(String field, int entry, Object value, Map<String, List<Object>> fields) {
        if (!FIELDS.containsKey(field) && value instanceof Map<?, ?> section) {
            section.forEach((name, inner) -> collect(field + "." + name, entry, inner, fields));
        } else if (!FIELDS.containsKey(field) && value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(at -> collect(field, at, list.get(at), fields));
        } else {
            fields.computeIfAbsent(field, _ -> new ArrayList<>()).add(List.of(entry, value));
        }
    }
}
