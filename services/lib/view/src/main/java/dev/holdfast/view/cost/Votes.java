package dev.holdfast.view.cost;

import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The voters that can be relied on once some nodes are gone. One that is about to go counts as gone.
 *
 * @param missing why each of the others does not count, apart from the nodes that are taken away
 * @param guards the voters whose guards go on giving promises, with a vote or without
 */
record Votes(int left, int voters, List<String> missing, List<String> guards) {

    static Votes without(CostFacts facts, Set<String> nodes) {
        List<String> voters = facts.state().settings().voters();
        List<String> others =
                voters.stream().filter(voter -> !nodes.contains(voter)).toList();
        List<String> missing = others.stream()
                .flatMap(voter -> Stream.ofNullable(whyNot(facts, facts.state().node(voter)))
                        .map(why -> voter + " " + why))
                .toList();
        ClusterState state = facts.state();
        CostFacts inSync = new CostFacts(state, facts.beats(), facts.silent(), Set.of());
        List<String> guards = others.stream()
                .map(state::node)
                .filter(node -> OnPromises.of(state, node).isPresent()
                        || node.guard() != null && node.guard().covered() && whyNot(inSync, node) == null)
                .map(NodeState::name)
                .toList();
        return new Votes(others.size() - missing.size(), voters.size(), missing, guards);
    }

    /** Whether each of those guards keeps its lease by the promises of the others. */
    boolean areEnoughForPromises() {
        return guards.size() > GuardLease.promisesNeeded(voters - 1);
    }

    /** How many more may fail; negative if the quorum is lost. */
    int spare() {
        return left - Majority.of(voters);
    }

    /** As {@code 1 of 3 voters is left (a is stopped)}. */
    String says() {
        return left + " of " + voters + " voters " + (left == 1 ? "is" : "are") + " left"
                + (missing.isEmpty() ? "" : " (" + String.join(", ", missing) + ")");
    }

    private static String whyNot(CostFacts facts, NodeState node) {
        if (!node.isLive()) {
            return "is " + node.liveness().word();
        }
        if (node.shutdown() != null) {
            return "is being shut down, and counts again after its restart";
        }
        NodeFencing fencing = node.fencingOrNone();
        if (fencing.test() != null || fencing.cut() != null || fencing.isReadOff()) {
            return "is being switched off";
        }
        if (node.watchdog() != null && node.watchdog().trial() != null) {
            return "is in a watchdog test";
        }
        if (facts.silent().contains(node.name())) {
            return "sends no heartbeats";
        }
        return facts.behind().contains(node.name()) ? "has not caught up with the log" : null;
    }
}
