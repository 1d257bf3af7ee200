package dev.holdfast.view.cost;

import dev.holdfast.core.node.Majority;
import dev.holdfast.core.state.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Why the process of a node must not be replaced now.
 *
 * @param mayBeForced false if guests are known to end
 * @param mayPass whether it may be over in a moment
 */
public record ReloadRefusal(String why, boolean mayBeForced, boolean mayPass) {

    /** Empty if the state of the cluster allows a reload of that node. */
    public static Optional<ReloadRefusal> of(String node, CostFacts facts) {
        ClusterState state = facts.state();
        List<String> voters = state.settings().voters();
        List<String> missing = voters.stream()
                .filter(voter -> !voter.equals(node))
                .filter(voter -> !state.node(voter).isLive()
                        || facts.silent().contains(voter)
                        || facts.behind().contains(voter))
                .toList();
        if (voters.contains(node)
                && !state.isAlone()
                && !Majority.reached(voters.size() - 1 - missing.size(), voters.size())) {
            return Optional.of(standstill(node, missing, facts));
        }
        return state.guests().values().stream()
                .filter(guest -> guest.openMigration()
                        .filter(open -> open.source().node().equals(node)
                                || open.target().node().equals(node))
                        .isPresent())
                .findFirst()
                .map(guest -> new ReloadRefusal(
                        "it would break off the live migration of " + guest.name() + ". Wait for its end", true, true));
    }

    private static ReloadRefusal standstill(String node, List<String> missing, CostFacts facts) {
        ClusterState state = facts.state();
        String why =
                "the log would stand still, because " + String.join(", ", missing) + " is not live or not in sync. ";
        boolean mayPass = facts.hasDoubtsBeside(Set.of(node));
        return state.nodes().values().stream()
                .filter(other -> other.isLive() && !state.guestsOn(other.name()).isEmpty())
                .filter(other -> other.guard() == null || !other.guard().covered())
                .findFirst()
                .map(other -> new ReloadRefusal(
                        why + "The guests of " + other.name()
                                + " would end, as they have no promises. Bring that voter back first",
                        false,
                        mayPass))
                .orElseGet(() -> new ReloadRefusal(
                        why
                                + "Guests would run on, but nothing could fail over, and mirrored writes may wait. "
                                + "Bring that voter back first",
                        true,
                        mayPass));
    }
}
