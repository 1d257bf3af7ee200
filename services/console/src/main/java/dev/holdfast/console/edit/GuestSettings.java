package dev.holdfast.console.edit;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.schemas.FieldProperties.TakesEffect;
import dev.holdfast.spec.GuestKey;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Everything of a guest that a person may change, in the order of its file. */
final class GuestSettings {

    private static final Map<String, List<GuestKey>> KEYS = GuestKey.all().stream()
            .filter(key -> key.properties().takesEffect() != TakesEffect.NEVER)
            // Start and Stop set it.
            .filter(key -> !key.path().equals("requestedState"))
            .collect(Collectors.groupingBy(GuestKey::path, LinkedHashMap::new, Collectors.toList()));

    private static final List<String> LISTS = lists(GuestSpec.class, "").toList();

    private GuestSettings() {}

    static List<Setting> of(GuestSpec spec) {
        Map<String, Object> file = GuestSpecText.fields(spec);
        String foreign = spec.machine() == null ? "machine" : "command";
        return KEYS.keySet().stream()
                .filter(path -> !(path + ".").startsWith(foreign + "."))
                .map(path -> LISTS.stream()
                        .filter(list -> path.startsWith(list + "."))
                        .findFirst()
                        .orElse(path))
                .distinct()
                .map(path -> LISTS.contains(path) ? list(path, file) : single(path, file))
                .toList();
    }

    private static Setting single(String path, Map<String, Object> file) {
        boolean hasSection = !path.contains(".") || at(file, path.substring(0, path.lastIndexOf('.'))) != null;
        return new Setting(path, false, List.of(List.of(new Input(path, KEYS.get(path), at(file, path), hasSection))));
    }

    private static Setting list(String path, Map<String, Object> file) {
        List<?> present = at(file, path) instanceof List<?> all ? all : List.of();
        List<List<Input>> entries = IntStream.rangeClosed(0, present.size())
                .mapToObj(number -> entry(path, number, number < present.size() ? present.get(number) : null))
                .toList();
        return new Setting(path, true, entries);
    }

    /** @param entry null for a new one */
    private static List<Input> entry(String list, int number, Object entry) {
        return KEYS.keySet().stream()
                .filter(path -> path.startsWith(list + "."))
                .map(path -> {
                    String inner = path.substring(list.length() + 1);
                    return new Input(
                            list + "." + number + "." + inner, KEYS.get(path), at(entry, inner), entry != null);
                })
                .toList();
    }

    private static Object at(Object section, String path) {
        Object value = section;
        for (String name : path.split("\\.")) {
            value = value instanceof Map<?, ?> inner ? inner.get(name) : null;
        }
        return value;
    }

    private static Stream<String> lists(Class<? extends Record> type, String section) {
        return RecordYaml.fields(type).stream()
                .flatMap(field -> field.form().records().stream()
                        .flatMap(inner -> field.component().getType() == List.class
                                ? Stream.of(field.pathIn(section))
                                : lists(inner, field.pathIn(section))));
    }
}
