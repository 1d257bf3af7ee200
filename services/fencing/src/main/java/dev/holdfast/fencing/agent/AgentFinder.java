package dev.holdfast.fencing.agent;

import dev.holdfast.host.process.SearchPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds fence agents and their tools by name.
 *
 * @param folders where to look, in this order
 */
public record AgentFinder(List<Path> folders) {

    private static final Pattern NAME = Pattern.compile("fence_[a-z0-9_-]{1,40}");

    /** Daemons and commands of other cluster software, which lie beside the agents. */
    private static final Set<String> NO_AGENTS = Set.of(
            "fence_ack_manual",
            "fence_check",
            "fence_kdump_send",
            "fence_legacy",
            "fence_node",
            "fence_sanlockd",
            "fence_tool",
            "fence_virtd");

    public AgentFinder {
        folders = List.copyOf(folders);
    }

    /** Looks on the PATH of this process, then in /usr/sbin and /sbin. */
    public static AgentFinder here() {
        return new AgentFinder(SearchPath.here().withSystemTools().folders());
    }

    /** Whether an agent may have this name. No other program is ever run as one. */
    public static boolean isAgentName(String name) {
        return NAME.matcher(name).matches() && !NO_AGENTS.contains(name);
    }

    public Optional<Path> agent(String name) {
        return isAgentName(name) ? program(name) : Optional.empty();
    }

    /** @param name a name, or an absolute path */
    public Optional<Path> program(String name) {
        return new SearchPath(folders).find(name);
    }
}
