package dev.holdfast.fencing.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a BMC for the GUID of its machine, with {@code ipmitool mc guid} (F10). */
final class BmcGuid {

    private static final Pattern GUID =
            Pattern.compile("(?m)^System GUID *: *(\\p{XDigit}{8}(-?\\p{XDigit}{4}){6})\\s*$");

    /** What boards say whose maker gave them no GUID. The last is the example in AMI's firmware, in both byte orders. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("0+|f+|03000200040005000006000700080009|00020003000400050006000700080009");

    /** The flags that fence_ipmilan gives ipmitool for its options. */
    private static final Map<String, String> FLAGS = Map.of(
            "ip",
            "-H",
            "ipport",
            "-p",
            "username",
            "-U",
            "auth",
            "-A",
            "cipher",
            "-C",
            "privlvl",
            "-L",
            "target",
            "-t");

    private BmcGuid() {}

    /** Over the network, as the agent would reach it with these options. The password is no argument. */
    static Optional<String> remote(AgentMetadata agent, Map<String, String> options, Duration limit)
            throws IOException, InterruptedException {
        // ipmitool takes such a key only as an argument.
        if (!options.containsKey("ip") || options.containsKey("hexadecimal_kg")) {
            return Optional.empty();
        }
        boolean plus = !AgentInput.isFalse(options.getOrDefault("lanplus", byDefault(agent, "lanplus", "0")));
        List<String> arguments = new ArrayList<>(List.of("-I", plus ? "lanplus" : "lan", "-E"));
        FLAGS.forEach((option, flag) -> {
            if (options.containsKey(option)) {
                arguments.addAll(List.of(flag, options.get(option)));
            }
        });
        return ask(agent, arguments, Map.of("IPMITOOL_PASSWORD", options.getOrDefault("password", "")), limit);
    }

    /** Over the kernel's device. */
    static Optional<String> local(AgentMetadata agent, Duration limit) throws IOException, InterruptedException {
        return ask(agent, List.of("-I", "open"), Map.of(), limit);
    }

    private static Optional<String> ask(
            AgentMetadata agent, List<String> arguments, Map<String, String> environment, Duration limit)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(byDefault(agent, "ipmitool_path", "ipmitool")));
        command.addAll(arguments);
        command.addAll(List.of("mc", "guid"));
        AgentRun.Ended ended = new AgentRun(command, List.of(), environment, false, limit).run();
        return ended.exitedWith(0) ? parse(ended.output()) : Optional.empty();
    }

    static Optional<String> parse(String output) {
        Matcher found = GUID.matcher(output);
        return Optional.of(found)
                .filter(Matcher::find)
                .map(guid -> guid.group(1).replace("-", "").toLowerCase(Locale.ROOT))
                .filter(guid -> !PLACEHOLDER.matcher(guid).matches());
    }

    private static String byDefault(AgentMetadata agent, String option, String otherwise) {
        return agent.knows(option) ? agent.parameters().get(option).byDefault() : otherwise;
    }
}
