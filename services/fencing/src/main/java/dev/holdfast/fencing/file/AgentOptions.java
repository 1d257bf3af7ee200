package dev.holdfast.fencing.file;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.fencing.agent.AgentInput;
import dev.holdfast.fencing.agent.AgentMetadata;
import dev.holdfast.spec.yaml.NearestName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a level with the metadata of its agent. Agents ignore an option that they do not know, so a slip would go unnoticed. */
final class AgentOptions {

    private static final String PLUG = "plug";
    private static final Set<String> FLAGS = Set.of("1", "yes", "on", "true", "0", "no", "off", "false");

    /** Beyond the options that the settings refuse for every agent. An SNMP community that may write is a password. */
    private static final Pattern SECRET =
            Pattern.compile("community|.*(password|passwd|secret|secret_key|token|api_?key)");

    private final FenceLevel level;
    private final AgentMetadata metadata;
    private final List<Violation> found = new ArrayList<>();

    private AgentOptions(FenceLevel level, AgentMetadata metadata) {
        this.level = level;
        this.metadata = metadata;
    }

    /** What is wrong, with fields below the level. */
    static List<Violation> violations(FenceLevel level, AgentMetadata metadata) {
        AgentOptions check = new AgentOptions(level, metadata);
        if (check.cutsPower()) {
            check.names();
            level.options().forEach(check::value);
            check.required();
        }
        return check.found;
    }

    /** In fence-agents 4.12, exactly the agents that cut storage or network cannot reboot. */
    private boolean cutsPower() {
        if (!metadata.actions().containsAll(Set.of("off", "status"))) {
            refuse("agent", null, level.agent() + " cannot switch the power off and read it back");
        } else if (!metadata.actions().contains("reboot")) {
            refuse("agent", null, level.agent() + " cuts off storage or network, not power: the guests would run on");
        }
        return found.isEmpty();
    }

    private void names() {
        Set<String> given = new HashSet<>();
        level.options().keySet().forEach(option -> name("options." + option, option, given));
        level.secrets().keySet().forEach(option -> name("secrets." + option, option, given));
        if (!level.outlets().isEmpty() && (!metadata.knows(PLUG) || metadata.knows("port_as_ip"))) {
            refuse("outlets", null, level.agent() + " switches one host and has no outlets: remove the field");
        }
    }

    private void name(String field, String option, Set<String> given) {
        if (!metadata.knows(option)) {
            String meant = nearest(option)
                    .map(name -> "; did you mean " + name + "?" + (PLUG.equals(name) ? " Use 'outlets' for it" : ""))
                    .orElse(". List its options with: " + level.agent() + " -o metadata");
            refuse(field, null, level.agent() + " has no such option" + meant);
        } else if (field.startsWith("options.")
                && isSecret(metadata.parameters().get(option))) {
            refuse(
                    field,
                    null,
                    "a secret does not belong in this file: 'holdfast fence secret NAME', then secrets: {" + option
                            + ": NAME}");
        } else if (!given.add(metadata.currentName(option))) {
            refuse(field, null, "sets " + metadata.currentName(option) + " a second time: keep one of them");
        }
    }

    private static boolean isSecret(AgentMetadata.Parameter parameter) {
        return "string".equals(parameter.type())
                && SECRET.matcher(parameter.name()).matches();
    }

    private Optional<String> nearest(String option) {
        return NearestName.of(option, metadata.parameters().keySet()).map(metadata::currentName);
    }

    private void value(String option, String value) {
        AgentInput.refusal(option, value).ifPresent(why -> refuse("options." + option, null, why));
        AgentMetadata.Parameter parameter = metadata.parameters().get(option);
        String rule = parameter == null
                ? null
                : switch (parameter.type()) {
                    case "select" ->
                        parameter.choices().stream().anyMatch(value::equalsIgnoreCase)
                                ? null
                                : "must be one of " + String.join(", ", parameter.choices());
                    case "boolean" -> FLAGS.contains(value.toLowerCase(Locale.ROOT)) ? null : "must be true or false";
                    case "integer" -> value.matches("\\d{1,9}") ? null : "must be a whole number";
                    case "second" ->
                        value.matches("\\d{1,9}(\\.\\d{1,9})?") ? null : "must be a number of seconds, without a unit";
                    default -> null;
                };
        if (rule != null) {
            refuse("options." + option, value, rule);
        }
    }

    /** An agent that can take the address as its plug calls the address optional. */
    private void required() {
        Set<String> given = Stream.concat(level.options().keySet().stream(), level.secrets().keySet().stream())
                .map(option -> metadata.knows(option)
                        ? metadata.currentName(option)
                        : nearest(option).orElse(option))
                .collect(Collectors.toSet());
        for (AgentMetadata.Parameter parameter : metadata.parameters().values()) {
            String name = parameter.name();
            boolean isNeeded = parameter.required()
                            && !parameter.deprecated()
                            && parameter.byDefault().isEmpty()
                    || "ip".equals(name) && metadata.knows("port_as_ip");
            if (!isNeeded || given.contains(name) || "action".equals(name)) {
                continue;
            }
            if (!PLUG.equals(name)) {
                refuse("options." + name, null, "is missing: " + level.agent() + " needs it");
            } else if (level.outlets().isEmpty()) {
                refuse(
                        "outlets",
                        null,
                        "is missing: " + level.agent() + " needs the outlets, or the name of the virtual machine");
            }
        }
    }

    private void refuse(String field, String value, String rule) {
        found.add(new Violation(field, value, rule));
    }
}
