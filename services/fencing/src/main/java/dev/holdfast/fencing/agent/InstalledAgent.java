package dev.holdfast.fencing.agent;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fence agent as one machine has it: the answer to {@code GET /fencing/agents/NAME}.
 *
 * @param absent the options, such as ipmitool_path, whose default names a program that the machine lacks
 * @param xml what the agent prints for {@code metadata}
 */
public record InstalledAgent(List<String> absent, String xml) {

    private static final String ABSENT = "absent:";

    /** Agents name these whether or not they call them. */
    private static final Set<String> SELDOM_CALLED = Set.of("sudo_path", "gnutlscli_path", "telnet_path");

    public InstalledAgent {
        absent = List.copyOf(absent);
    }

    /** @throws IllegalArgumentException if the text is not what {@link #text} gives */
    public static InstalledAgent parse(String text) {
        int end = text.indexOf('\n');
        if (!text.startsWith(ABSENT) || end < 0) {
            throw new IllegalArgumentException("the answer describes no fence agent");
        }
        return new InstalledAgent(
                Stream.of(text.substring(ABSENT.length(), end).split(" "))
                        .filter(option -> !option.isEmpty())
                        .toList(),
                text.substring(end + 1));
    }

    public String text() {
        return ABSENT + " " + String.join(" ", absent) + "\n" + xml;
    }

    /** @throws IllegalArgumentException if the agent printed something else */
    public AgentMetadata metadata() {
        return AgentMetadata.parse(xml);
    }

    /** The programs, such as /usr/bin/ipmitool, that the agent needs with these options and does not find. */
    public List<String> missingTools(Map<String, String> options) {
        AgentMetadata metadata = metadata();
        return absent.stream()
                .filter(option -> metadata.knows(option) && !options.containsKey(option))
                .filter(option -> !SELDOM_CALLED.contains(option))
                .filter(option ->
                        !"ssh_path".equals(option) || !metadata.knows("telnet_path") || options.containsKey("ssh"))
                .map(option -> metadata.parameters().get(option).byDefault())
                .toList();
    }
}
