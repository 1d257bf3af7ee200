package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines of a Proxmox configuration. Reading takes a setting away, so that what nobody has read can be named. */
final class ProxmoxSettings {

    private static final Pattern LINE = Pattern.compile("([A-Za-z][A-Za-z0-9_-]*)\\s*:\\s*(.*)");

    private final Map<String, String> unread = new LinkedHashMap<>();
    private final List<String> sections = new ArrayList<>();

    /** Only what stands before the first section counts: the others are snapshots, and what is pending. */
    ProxmoxSettings(String source, String text) {
        int number = 0;
        for (String typed : text.lines().toList()) {
            number++;
            String line = Values.plain(typed).replaceFirst("(^|\\s)#.*", "").strip();
            if (line.startsWith("[")) {
                sections.add(line.replaceAll("[\\[\\]]", ""));
            } else if (sections.isEmpty() && !line.isEmpty()) {
                add(source + ", line " + number, line);
            }
        }
    }

    private void add(String place, String line) {
        Matcher setting = LINE.matcher(line);
        if (!setting.matches()) {
            throw Failure.badInput("%s: '%.80s' is not a Proxmox setting. Write 'name: value', or delete the line"
                    .formatted(place, line));
        }
        String name = setting.group(1).toLowerCase(Locale.ROOT);
        String before = unread.put(name, setting.group(2));
        if (before != null && !before.equals(setting.group(2))) {
            throw Failure.badInput(
                    "%s: %s is set twice, with different values. Delete one line".formatted(place, name));
        }
    }

    Optional<String> take(String name) {
        return Optional.ofNullable(unread.remove(name));
    }

    /**
     * The parts of a setting by their names; none if it is not there.
     *
     * @param implied the name of the part that may stand without one
     */
    Map<String, String> takeOptions(String name, String implied) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String part : take(name).orElse("").split(",")) {
            String[] sides = part.split("=", 2);
            String option = sides.length == 2 ? sides[0].strip().toLowerCase(Locale.ROOT) : implied;
            if (!part.isBlank() && options.put(option, sides[sides.length - 1].strip()) != null) {
                throw Failure.badInput("%s: '%s' sets %s a second time. Write each part once, as name=value"
                        .formatted(name, part, option));
            }
        }
        return options;
    }

    /** The unread names of that form, with scsi2 before scsi10. */
    List<String> numbered(String prefix) {
        return unread.keySet().stream()
                .filter(name -> name.matches(prefix + "\\d+"))
                .sorted(Comparator.comparing((String name) -> name.replaceAll("\\d", ""))
                        .thenComparing(String::length)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    Map<String, String> unread() {
        return unread;
    }

    List<String> sections() {
        return sections;
    }
}
