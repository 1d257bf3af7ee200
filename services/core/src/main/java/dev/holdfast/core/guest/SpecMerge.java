package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge of specifications. It applies what a person has changed to the specification as it is by now, key by key. A key
 * that somebody else has given another value meanwhile is a conflict. A list counts as one key if its entries have come, gone or moved.
 */
@NullMarked
public final class SpecMerge {

    /** @param conflicts the keys that both have changed; if there are any, the specification must not be used */
    public record Result(GuestSpec spec, List<String> conflicts) {}

    private final List<String> conflicts = new ArrayList<>();

    private SpecMerge() {}

    /** @throws InvalidGuestSpec if the two changes do not fit together */
    public static Result of(GuestSpec seen, GuestSpec wanted, GuestSpec present) {
        SpecMerge merge = new SpecMerge();
        GuestSpec merged = (GuestSpec) Objects.requireNonNull(merge.value("", seen, wanted, present));
        return new Result(merged, List.copyOf(merge.conflicts));
    }

    private @Nullable Object value(
            String key, @Nullable Object seen, @Nullable Object wanted, @Nullable Object present) {
        if (Objects.equals(seen, wanted) || Objects.equals(wanted, present)) {
            return present;
        }
        if (Objects.equals(seen, present)) {
            return wanted;
        }
        if (seen instanceof Record before
                && wanted instanceof Record mine
                && present instanceof Record theirs
                && areAlike(before, mine, theirs)) {
            return section(key, before, mine, theirs);
        }
        return collection(key, seen, wanted, present);
    }

    private @Nullable Object collection(
            String key, @Nullable Object seen, @Nullable Object wanted, @Nullable Object present) {
        if (seen instanceof Map<?, ?> before
                && wanted instanceof Map<?, ?> mine
                && present instanceof Map<?, ?> theirs) {
            return map(key, before, mine, theirs);
        }
        if (seen instanceof List<?> before
                && wanted instanceof List<?> mine
                && present instanceof List<?> theirs
                && haveSameEntries(before, mine)
                && haveSameEntries(before, theirs)) {
            return IntStream.range(0, before.size())
                    .mapToObj(at -> value(key + "." + at, before.get(at), mine.get(at), theirs.get(at)))
                    .toList();
        }
        conflicts.add(key);
        return present;
    }

    private static boolean areAlike(Record seen, Record wanted, Record present) {
        return seen instanceof Buildable<?>
                && seen.getClass() == wanted.getClass()
                && seen.getClass() == present.getClass();
    }

    private Record section(String key, Record seen, Record wanted, Record present) {
        RecordBuilder<Record> before = RecordBuilder.from(seen);
        RecordBuilder<Record> mine = RecordBuilder.from(wanted);
        RecordBuilder<Record> merged = RecordBuilder.from(present);
        for (RecordComponent component : merged.components()) {
            String name = component.getName();
            String inner = (key.isEmpty() ? "" : key + ".") + name.replaceFirst("Bytes$", "");
            merged.set(name, value(inner, before.get(name), mine.get(name), merged.get(name)));
        }
        return conflicts.isEmpty() ? merged.build() : present;
    }

    private Map<String, Object> map(String key, Map<?, ?> seen, Map<?, ?> wanted, Map<?, ?> present) {
        TreeSet<String> names = new TreeSet<>();
        Stream.of(seen, wanted, present).forEach(each -> each.keySet().forEach(name -> names.add(name.toString())));
        Map<String, Object> merged = new TreeMap<>();
        for (String name : names) {
            Object value = value(key + "." + name, seen.get(name), wanted.get(name), present.get(name));
            if (value != null) {
                merged.put(name, value);
            }
        }
        return merged;
    }

    /** A disk is known by its file, and a card by its slot. */
    private static boolean haveSameEntries(List<?> one, List<?> other) {
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(at -> switch (one.get(at)) {
                    case MachineDisk disk -> disk.file().equals(((MachineDisk) other.get(at)).file());
                    case MachineNetwork card -> Objects.equals(card.slot(), ((MachineNetwork) other.get(at)).slot());
                    default -> false;
                });
    }
}
