package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.spec.GuestSpecText;
import dev.holdfast.spec.yaml.YamlText;
import dev.holdfast.view.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Changes fields of a specification by name, {@code replication.interval=5s}. The result is read again as a file, so
 * that one set of rules and sentences holds for both.
 */
public final class SpecEdit {

    private static final Set<String> NOTHING = Set.of("", "~", "null");
    private static final Set<String> OF_HOOK = Set.of("replication.hookTimeout", "replication.onHookFailure");

    private final Map<String, Object> fields;
    private final String guest;
    private final List<String> command;
    private final Set<String> ofHook = new TreeSet<>();

    public SpecEdit(GuestSpec spec) {
        this.fields = GuestSpecText.fields(spec);
        this.guest = spec.name();
        this.command = spec.command();
    }

    /** As in a file, what is in quotes is text whatever it looks like, and they are no part of it. */
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    /**
     * Sets one field; an empty value takes it out, so that its default holds.
     *
     * @param assignment {@code KEY=VALUE}, the value as in a file
     * @throws Failure if it is no assignment, or sets what cannot be changed
     */
    public SpecEdit set(String assignment) {
        int equals = assignment.indexOf('=');
        if (equals < 1) {
            throw Failure.badInput("'" + assignment + "' must be KEY=VALUE, for example replication.interval=5s");
        }
        List<String> path = List.of(assignment.substring(0, equals).split("\\.", assignment.startsWith("environment.") ? 2 : 4));
        if (path.equals(List.of("name"))) {
            throw Failure.badInput("name is changed with 'guest rename " + guest + " NEW'");
        }
        if (path.equals(List.of("storedAs"))) {
            throw Failure.badInput("storedAs is set by the cluster, and cannot be changed");
        }
        if (path.equals(List.of("requestedState"))) {
            throw Failure.badInput("requestedState is set with 'guest start', 'stop', 'disable' and 'ignore'");
        }
        String text = assignment.substring(equals + 1);
        if (OF_HOOK.contains(assignment.substring(0, equals)) && !NOTHING.contains(text)) {
            ofHook.add(path.getLast());
        }
        boolean isVariable = path.size() == 2 && path.getFirst().equals("environment") && !text.isEmpty();
        put(path, isVariable && !QUOTED.matcher(text).matches() ? text : value(assignment, text));
        return this;
    }

    /**
     * Sets one field to a text, or to lists and maps of texts, without reading it as YAML.
     *
     * @param value null takes it out
     */
    public SpecEdit put(String key, Object value) {
        List<String> path = List.of(key.split("\\."));
        if (OF_HOOK.contains(key) && value != null) {
            ofHook.add(path.getLast());
        }
        put(path, value);
        return this;
    }

    /** What the fields are as a file, with each problem at its field. {@link #done} checks a little more. */
    public GuestSpecReading reading() {
        return GuestSpecFile.parse(guest, GuestSpecText.yaml(fields), command);
    }

    /**
     * The changed specification.
     *
     * @throws Failure with every rule that it breaks
     */
    public GuestSpec done() {
        GuestSpec spec = SpecText.accepted(reading());
        boolean hasAgent = spec.machine() != null && spec.machine().agent();
        for (String field : ofHook) {
            if (spec.replication().hook() == null && !(hasAgent && field.equals("hookTimeout"))) {
                throw Failure.badInput("replication." + field + " has no effect without a hook. Set replication.freeze with it");
            }
        }
        return spec;
    }

    private void put(List<String> path, Object value) {
        Map<String, Object> section = fields;
        for (int at = 0; at < path.size() - 1; at++) {
            if (section.get(path.get(at)) instanceof List<?> list && at + 2 < path.size()) {
                section = item(path.get(at), list, path.get(++at));
            } else {
                section = sectionNamed(section, path.get(at));
            }
        }
        if (value == null) {
            section.remove(path.getLast());
        } else {
            section.put(path.getLast(), value);
        }
    }

    private static Map<String, Object> item(String name, List<?> list, String number) {
        if (!number.matches("[0-9]{1,2}") || Integer.parseInt(number) >= list.size()) {
            throw Failure.badInput(name + " has no entry '" + number + "'. It has " + list.size() + ", counted from 0");
        }
        return asSection(name, list.get(Integer.parseInt(number)));
    }

    private static Map<String, Object> sectionNamed(Map<String, Object> outer, String name) {
        return asSection(name, outer.computeIfAbsent(name, any -> new LinkedHashMap<String, Object>()));
    }

    private static Map<String, Object> asSection(String name, Object section) {
        if (!(section instanceof Map<?, ?>)) {
            throw Failure.badInput(name + " has no nested fields. Set it with " + name + "=VALUE");
        }
        @SuppressWarnings("unchecked") // all maps in here were made above or by GuestSpecText, with names as keys
        Map<String, Object> known = (Map<String, Object>) section;
        return known;
    }

    /** Text as a file would hold it: a list or mapping in flow style, a scalar otherwise, which stays as it is typed. */
    private static Object value(String assignment, String text) {
        if (NOTHING.contains(text)) {
            return null;
        }
        try {
            return YamlText.texts(text);
        } catch (IllegalArgumentException malformed) {
            throw Failure.badInput("'" + assignment + "' has an invalid value: " + malformed.getMessage());
        }
    }
}
