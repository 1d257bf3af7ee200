package dev.holdfast.operations.fence;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.fencing.agent.AgentMetadata;
import dev.holdfast.fencing.agent.InstalledAgent;
import dev.holdfast.view.read.NodeHttp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What one node lacks to carry out the settings: agents, their tools, and secrets.
 *
 * @param answers whether the node answered every question
 * @param agents the metadata of each agent that it has
 * @param lacks each as a sentence that begins with the node's name
 */
public record FencePrerequisites(String node, boolean answers, Map<String, AgentMetadata> agents, List<String> lacks) {

    private static final int OK = 200;
    private static final int NO_SUCH_ROUTE = 404;

    /** @param get what the node answers on a path of its HTTP port; empty if it does not */
    public static FencePrerequisites of(
            String node, FencingSettings fencing, Function<String, Optional<NodeHttp.Answer>> get) {
        Optional<NodeHttp.Answer> secrets = get.apply("/fencing/secrets");
        if (secrets.isEmpty()) {
            return new FencePrerequisites(node, false, Map.of(), List.of());
        }
        if (secrets.get().status() != OK) {
            String why = secrets.get().status() == NO_SUCH_ROUTE
                    ? "runs a release without power fencing: update it first"
                    : "cannot list its secrets: " + secrets.get().text();
            return new FencePrerequisites(node, true, Map.of(), List.of(node + ": " + why));
        }
        Set<String> lacks = new LinkedHashSet<>(
                missingSecrets(node, fencing, secrets.get().text().lines().toList()));
        Map<String, AgentMetadata> agents = new TreeMap<>();
        boolean answers = true;
        for (Map.Entry<String, List<FenceLevel>> use : byAgent(fencing).entrySet()) {
            Optional<NodeHttp.Answer> answer = get.apply("/fencing/agents/" + use.getKey());
            answers &= answer.isPresent();
            answer.flatMap(said -> metadata(said, use.getValue(), lacks))
                    .ifPresent(metadata -> agents.put(use.getKey(), metadata));
        }
        return new FencePrerequisites(
                node,
                answers,
                agents,
                lacks.stream().map(lack -> node + ": " + lack).toList());
    }

    private static Map<String, List<FenceLevel>> byAgent(FencingSettings fencing) {
        return fencing.nodes().values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(FenceLevel::agent, TreeMap::new, Collectors.toList()));
    }

    /** A node does not cut itself, so it needs no secret of its own levels. */
    private static List<String> missingSecrets(String node, FencingSettings fencing, List<String> present) {
        return fencing.nodes().entrySet().stream()
                .filter(victim -> !victim.getKey().equals(node))
                .flatMap(victim -> victim.getValue().stream())
                .flatMap(level -> level.secrets().values().stream())
                .filter(name -> !present.contains(name))
                .map(name -> "secret " + name + " is missing: run 'holdfast fence secret " + name + "' there")
                .toList();
    }

    private static Optional<AgentMetadata> metadata(
            NodeHttp.Answer answer, List<FenceLevel> levels, Set<String> lacks) {
        String agent = levels.getFirst().agent();
        if (answer.status() != OK) {
            lacks.add(answer.text());
            return Optional.empty();
        }
        try {
            InstalledAgent installed = InstalledAgent.parse(answer.text());
            levels.stream()
                    .flatMap(level -> installed.missingTools(level.options()).stream())
                    .forEach(tool -> lacks.add(agent + " needs " + tool + ", which is not installed" + remedy(tool)));
            return Optional.of(installed.metadata());
        } catch (IllegalArgumentException unusable) {
            lacks.add(agent + ": " + unusable.getMessage());
            return Optional.empty();
        }
    }

    private static String remedy(String tool) {
        return switch (tool.substring(tool.lastIndexOf('/') + 1)) {
            case "ipmitool" -> ": apt install ipmitool";
            case "snmpget", "snmpset", "snmpwalk" -> ": apt install snmp";
            case "ssh" -> ": apt install openssh-client";
            default -> "";
        };
    }
}
