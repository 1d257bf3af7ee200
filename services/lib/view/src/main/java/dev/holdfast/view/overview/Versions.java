package dev.holdfast.view.overview;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.release.NodeVersions;
import dev.holdfast.cluster.release.Releases;
import dev.holdfast.view.read.Notice;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The versions of the nodes that have just answered. The log holds none, so a past or old state has none. */
public record Versions(Map<String, Version> byNode) {

    public static final Versions UNKNOWN = new Versions(Map.of());

    public Versions {
        byNode = Map.copyOf(byNode);
    }

    public static Versions ask(ClusterConfig config) {
        return new Versions(NodeVersions.ask(config, config.nodes()).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, node -> node.getValue().version())));
    }

    /** Null if it is not known. */
    public String of(String node) {
        return byNode.containsKey(node) ? byNode.get(node).toString() : null;
    }

    /** The version of all those nodes; empty if they differ, or one is not known. */
    Optional<String> sharedBy(List<String> nodes) {
        List<String> found = nodes.stream().map(this::of).distinct().toList();
        return found.size() == 1 ? Optional.ofNullable(found.getFirst()) : Optional.empty();
    }

    /** Empty unless nodes differ. */
    public Optional<Notice> notice() {
        SortedMap<Version, List<String>> nodes = new TreeMap<>(Comparator.reverseOrder());
        new TreeMap<>(byNode)
                .forEach((node, version) ->
                        nodes.computeIfAbsent(version, _ -> new ArrayList<>()).add(node));
        if (nodes.size() < 2) {
            return Optional.empty();
        }
        Version newest = nodes.firstKey();
        String all = nodes.entrySet().stream()
                .map(group -> group.getKey() + " on " + String.join(", ", group.getValue()))
                .collect(Collectors.joining("; "));
        String older = byNode.keySet().stream()
                .filter(node -> !nodes.get(newest).contains(node))
                .sorted()
                .collect(Collectors.joining(", "));
        boolean isSupported =
                newest.compareTo(Releases.OLDEST_PEER) <= 0 || nodes.lastKey().compareTo(Releases.OLDEST_PEER) >= 0;
        String remedy = isSupported
                ? "upgrade %s to %s, one node at a time".formatted(older, newest)
                : "stop %s, and start them with %s, which needs %s or later on all running nodes"
                        .formatted(older, newest, Releases.OLDEST_PEER);
        return Optional.of(new Notice(
                "versions",
                "nodes run different versions: " + all,
                remedy + ". Then run './holdfast schemas register'"));
    }
}
