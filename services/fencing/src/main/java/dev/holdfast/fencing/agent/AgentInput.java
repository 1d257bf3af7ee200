package dev.holdfast.fencing.agent;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code key=value} lines that an agent reads. */
public final class AgentInput {

    /**
     * Without these an agent sleeps for seconds. Its power_timeout counts looks at the device, not seconds: without
     * sleep they pass quickly, and it is the level's time limit that is to end a run.
     */
    private static final Map<String, String> ADDED =
            Map.of("power_wait", "0", "stonith_status_sleep", "0", "power_timeout", "3000");

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");
    private static final Set<String> UNTRUE =
            Set.of("action", "option", "delay", "missing_as_off", "plug_separator", "port_as_ip", "help", "version");
    private static final Set<String> LOCAL = Set.of("debug", "debug_file", "ssh_options", "exec");
    private static final Set<String> FALSE = Set.of("0", "no", "off", "false");

    private AgentInput() {}

    /** Why no agent is given this option; empty if it may be. The value is not repeated: it may be a secret. */
    public static Optional<String> refusal(String option, String value) {
        String name = option.replace('-', '_');
        if (!NAME.matcher(option).matches() || value.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("an option is a name in small letters and a value of one line");
        }
        if (UNTRUE.contains(name) || ("method".equals(name) && !"onoff".equalsIgnoreCase(value))) {
            return Optional.of(option + " is not allowed: it can report success for a machine that runs");
        }
        if (LOCAL.contains(name) || name.endsWith("_script") || (name.endsWith("_path") && !"api_path".equals(name))) {
            return Optional.of(option + " is not allowed: it runs a program or writes a file on every node");
        }
        return Optional.empty();
    }

    /**
     * The action always comes first: without one an agent reboots.
     *
     * @param secrets the values of the level's secrets, by option
     * @throws IllegalArgumentException if an option is refused, or several outlets would be switched in one run (F7)
     */
    static List<String> lines(
            FenceLevel level, Action action, String outlet, Map<String, String> secrets, AgentMetadata metadata) {
        Map<String, String> options = options(level, secrets, metadata);
        if (!outlet.isEmpty()) {
            options.put(metadata.knows("plug") ? "plug" : "port", outlet);
        }
        if (options.getOrDefault("plug", options.getOrDefault("port", "")).contains(",")) {
            throw new IllegalArgumentException("one run switches one outlet: list them under 'outlets'");
        }
        ADDED.forEach((option, value) -> {
            if (metadata.knows(option)) {
                options.putIfAbsent(option, value);
            }
        });
        List<String> lines = new ArrayList<>(List.of("action=" + action.name().toLowerCase(Locale.ROOT)));
        options.forEach((option, value) -> {
            refusal(option, value).ifPresent(why -> {
                throw new IllegalArgumentException(why);
            });
            lines.add(option + "=" + value);
        });
        return lines;
    }

    /** Options and secrets under the names that the agent has for them today. */
    static Map<String, String> options(FenceLevel level, Map<String, String> secrets, AgentMetadata metadata) {
        Map<String, String> options = new TreeMap<>();
        level.options().forEach((option, value) -> options.put(metadata.currentName(option), value));
        secrets.forEach((option, value) -> options.put(metadata.currentName(option), value));
        options.entrySet()
                .removeIf(option -> isOffAnyway(metadata.parameters().get(option.getKey()), option.getValue()));
        return options;
    }

    /** Agents mostly ask whether a flag is given: with ssl_insecure=0, fence_redfish checks no certificate. */
    private static boolean isOffAnyway(AgentMetadata.Parameter parameter, String value) {
        return parameter != null
                && "boolean".equals(parameter.type())
                && isFalse(value)
                && isFalse(parameter.byDefault());
    }

    static boolean isFalse(String value) {
        return value.isEmpty() || FALSE.contains(value.toLowerCase(Locale.ROOT));
    }
}
