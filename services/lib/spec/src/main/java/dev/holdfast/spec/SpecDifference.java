package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.schemas.FieldProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What differs between two specifications, in words for the log. Of a key that can hold a password, only its name. */
public final class SpecDifference {

    private static final int MOST = 12;
    private static final int LONGEST = 160;

    private static final Map<String, GuestKey> KEYS =
            GuestKey.all().stream().collect(Collectors.toMap(GuestKey::path, key -> key, (one, _) -> one));

    private final List<String> found = new ArrayList<>();

    private SpecDifference() {}

    /** Each as {@code machine.memory from 2GiB to 4GiB}. The thirteenth counts the rest. */
    public static List<String> between(GuestSpec before, GuestSpec after) {
        SpecDifference difference = new SpecDifference();
        difference.compare("", GuestSpecText.fields(before), GuestSpecText.fields(after));
        List<String> all = difference.found;
        return Stream.concat(
                        all.stream().limit(MOST).map(SpecDifference::shortened),
                        Stream.of((all.size() - MOST) + " more").filter(_ -> all.size() > MOST))
                .toList();
    }

    private static String shortened(String line) {
        return line.codePointCount(0, line.length()) <= LONGEST
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LONGEST)) + "...";
    }

    /** @param path with the numbers of entries, as {@code machine.disks.0.size} */
    private void compare(String path, Object before, Object after) {
        if (Objects.equals(before, after)) {
            return;
        }
        GuestKey key = keyOf(path);
        if (key != null) {
            compareValues(path, key, before, after);
        } else if (before instanceof List<?> || after instanceof List<?>) {
            compareEntries(path, asList(before), asList(after));
        } else if (after == null) {
            found.add(path + " removed");
        } else {
            names(before, after)
                    .forEach(name -> compare(
                            path.isEmpty() ? name : path + "." + name,
                            asMap(before).get(name),
                            asMap(after).get(name)));
        }
    }

    private void compareValues(String path, GuestKey key, Object before, Object after) {
        if (key.properties().takesEffect() == FieldProperties.TakesEffect.NEVER) {
            return;
        }
        if (key.isSecret() && (before instanceof Map<?, ?> || after instanceof Map<?, ?>)) {
            names(before, after)
                    .forEach(name -> compareValues(
                            path + "." + name,
                            key,
                            asMap(before).get(name),
                            asMap(after).get(name)));
            return;
        }
        String old = before == null ? key.otherwise() : text(before);
        String now = after == null ? key.otherwise() : text(after);
        if (old.equals(now)) {
            return;
        }
        if (key.isSecret()) {
            found.add(path + (old.isEmpty() ? " set" : now.isEmpty() ? " removed" : " replaced"));
        } else if (now.isEmpty()) {
            found.add(path + " removed (was " + old + ")");
        } else {
            found.add(path + (old.isEmpty() ? " set" : " from " + old) + " to " + now);
        }
    }

    /** In a list that grew or shrank the numbers shift, so an entry is known again by its first value. */
    private void compareEntries(String path, List<?> before, List<?> after) {
        if (before.size() == after.size()) {
            IntStream.range(0, after.size()).forEach(at -> compare(path + "." + at, before.get(at), after.get(at)));
            return;
        }
        List<Object> left = new ArrayList<>(before);
        List<Integer> others = IntStream.range(0, after.size())
                .filter(at -> !left.remove(after.get(at)))
                .boxed()
                .toList();
        for (int at : others) {
            Object entry = after.get(at);
            Optional<Object> old = left.stream()
                    .filter(each -> first(each).equals(first(entry)))
                    .findFirst();
            old.ifPresent(left::remove);
            old.ifPresentOrElse(
                    same -> compare(path + "." + at, same, entry), () -> found.add(entry(path, "gains", entry)));
        }
        left.forEach(entry -> found.add(entry(path, "loses", entry)));
    }

    private static String entry(String path, String verb, Object entry) {
        return path + " " + verb + " an entry "
                + asMap(entry).entrySet().stream()
                        .filter(field -> keyOf(path + "." + field.getKey()) instanceof GuestKey key && !key.isSecret())
                        .map(field -> field.getKey() + " " + text(field.getValue()))
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    private static GuestKey keyOf(String path) {
        return KEYS.get(path.replaceAll("\\.\\d+", ""));
    }

    private static String text(Object value) {
        return value instanceof List<?> list && list.isEmpty() || value instanceof Map<?, ?> map && map.isEmpty()
                ? ""
                : value.toString();
    }

    private static Object first(Object entry) {
        return asMap(entry).entrySet().iterator().next();
    }

    private static Stream<String> names(Object before, Object after) {
        return Stream.concat(asMap(after).keySet().stream(), asMap(before).keySet().stream())
                .map(Object::toString)
                .distinct();
    }

    private static Map<?, ?> asMap(Object section) {
        return section instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<?> asList(Object entries) {
        return entries instanceof List<?> list ? list : List.of();
    }
}
