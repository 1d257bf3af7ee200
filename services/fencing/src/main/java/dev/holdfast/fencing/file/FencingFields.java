package dev.holdfast.fencing.file;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.spec.yaml.YamlSection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The fields of fencing.yaml. Whether their values are allowed is not judged here. */
final class FencingFields {

    private static final Duration POWER_ON_AFTER = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String NEVER = "never";

    private FencingFields() {}

    /** @param known the nodes of the cluster, for a name in another letter case */
    static FencingSettings read(YamlSection file, List<String> known) {
        Duration patience = duration(file, "patience", null);
        Duration powerOnAfter = powerOnAfter(file);
        String retest = lower(file.text(file.spelled("retest"), NEVER)).replaceAll("\\s+", " ");
        String field = file.spelled("nodes");
        file.require(field, "name each node with its levels, as " + FencingFile.EXAMPLE + " does");
        Map<String, List<FenceLevel>> nodes = new LinkedHashMap<>();
        file.section(field).ifPresent(section -> {
            for (String written : section.names()) {
                String node = known.stream()
                        .filter(written::equalsIgnoreCase)
                        .findFirst()
                        .orElse(written);
                if (nodes.put(node, levels(section, written)) != null) {
                    section.refuse(written, null, "is given twice: keep one of them");
                }
            }
        });
        file.end();
        nodes.entrySet().removeIf(node -> node.getValue().isEmpty() && known.contains(node.getKey()));
        return new FencingSettings(patience, powerOnAfter, NEVER.equals(retest) ? null : retest, nodes);
    }

    private static Duration powerOnAfter(YamlSection file) {
        String field = file.spelled("powerOnAfter");
        if (NEVER.equals(lower(file.text(field, "")))) {
            return Duration.ZERO;
        }
        Duration after = duration(file, field, POWER_ON_AFTER);
        if (after.isZero()) {
            file.refuse(field, file.text(field, ""), "can mean two things: write 1s for at once, or never");
        }
        return after;
    }

    /** A node with one level needs no list. */
    private static List<FenceLevel> levels(YamlSection nodes, String node) {
        if (nodes.lacks(node)) {
            return List.of();
        }
        List<YamlSection> sections = nodes.isList(node)
                ? nodes.sections(node)
                : nodes.section(node).stream().toList();
        return sections.stream().map(FencingFields::level).toList();
    }

    private static FenceLevel level(YamlSection fields) {
        String name = fields.text(fields.spelled("name"), null);
        fields.require(fields.spelled("agent"), "add the fence agent, for example 'agent: fence_ipmilan'");
        String agent = lower(fields.text(fields.spelled("agent"), ""));
        FenceLevel level = new FenceLevel(
                name == null ? agent.replaceFirst("^fence_", "") : lower(name),
                agent,
                byOption(fields, "options"),
                byOption(fields, "secrets"),
                outlets(fields),
                duration(fields, "timeout", TIMEOUT));
        fields.end();
        return level;
    }

    /** Agents take ssl-insecure and ssl_insecure for the same option. */
    private static Map<String, String> byOption(YamlSection level, String name) {
        String field = level.spelled(name);
        Map<String, String> values = new LinkedHashMap<>();
        if (!level.lacks(field)) {
            level.textsByName(field).forEach((option, value) -> {
                if (values.put(lower(option).replace('-', '_'), value.strip()) != null) {
                    level.refuse(field + "." + option, null, "is given twice: keep one of them");
                }
            });
        }
        return values;
    }

    private static List<String> outlets(YamlSection level) {
        String field = level.spelled("outlets");
        if (level.lacks(field)) {
            return List.of();
        }
        List<String> outlets = level.isList(field)
                ? level.texts(field)
                : List.of(level.text(field, "").split(","));
        return outlets.stream().map(String::strip).toList();
    }

    private static Duration duration(YamlSection section, String name, Duration otherwise) {
        String field = section.spelled(name);
        return DurationText.parse(lower(section.text(field, ""))).orElseGet(() -> section.duration(field, otherwise));
    }

    private static String lower(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
