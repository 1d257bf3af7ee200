package dev.holdfast.operations.iso;

import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.core.state.ClusterState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An ISO image as the nodes have last reported it.
 *
 * @param nodes that have it, at that path and of that size
 * @param lacking the other nodes that take guests
 */
public record KnownIso(IsoImage image, List<String> nodes, List<String> lacking) {

    /** By name. */
    public static List<KnownIso> all(ClusterState state) {
        Map<IsoImage, List<String>> holders =
                new TreeMap<>(Comparator.comparing(IsoImage::name, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(IsoImage::path)
                        .thenComparingLong(IsoImage::bytes));
        state.plans().hosts().forEach((node, host) -> {
            if (state.isNode(node) && !state.isGuestless(node)) {
                host.facts()
                        .isos()
                        .forEach(image -> holders.computeIfAbsent(image, _ -> new ArrayList<>())
                                .add(node));
            }
        });
        return holders.entrySet().stream()
                .map(each -> new KnownIso(
                        each.getKey(),
                        List.copyOf(each.getValue()),
                        keepers(state).stream()
                                .filter(node -> !each.getValue().contains(node))
                                .toList()))
                .toList();
    }

    /** The smallest, if the nodes have different ones there. */
    public static Optional<KnownIso> at(ClusterState state, String path) {
        return all(state).stream()
                .filter(iso -> iso.image().path().equals(path))
                .findFirst();
    }

    /** The nodes that should have every image. */
    static List<String> keepers(ClusterState state) {
        return state.settings().nodesForGuests();
    }

    /** Whether a live node has it, and another one lacks it. */
    public boolean canBeCopied(ClusterState state) {
        return nodes.stream().anyMatch(node -> state.node(node).isLive())
                && lacking.stream().anyMatch(node -> state.node(node).isLive());
    }
}
