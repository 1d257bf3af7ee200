package dev.holdfast.core.decide.membership;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.Set;

/** Which nodes beside the voters may be added and removed. Neither changes what counts as testimony or as a majority. */
final class MembershipRule {

    private MembershipRule() {}

    /** Why the nodes of these settings cannot follow those in force; null if they can. */
    static Reason refusalOf(ClusterState state, ClusterSettings next) {
        List<NonVoter> before = state.settings().nonVoters();
        for (NonVoter node : next.nonVoters()) {
            Reason refusal = before.contains(node) || hasMoved(node, before, next) ? null : refusalToAdd(state, node);
            if (refusal != null) {
                return refusal;
            }
        }
        for (NonVoter node : before) {
            Reason refusal = next.nonVoter(node.name()).isPresent() ? null : refusalToRemove(state, node.name());
            if (refusal != null) {
                return refusal;
            }
        }
        return refusalOfAddresses(next);
    }

    private static boolean hasMoved(NonVoter node, List<NonVoter> before, ClusterSettings next) {
        String address = next.addresses().get(node.name());
        return address != null && address.equals(node.address()) && before.stream().anyMatch(was -> was.at(address).equals(node));
    }

    private static Reason refusalOfAddresses(ClusterSettings next) {
        if (!next.nodes().containsAll(next.addresses().keySet())) {
            return Reason.of(
                    "address-of-unknown-node",
                    "addresses names %s; the nodes are %s",
                    next.addresses().keySet(),
                    next.nodes());
        }
        return Set.copyOf(next.addresses().values()).size() == next.addresses().size()
                ? null
                : Reason.of(
                        "address-shared", "addresses is %s; give each node an address of its own", next.addresses());
    }

    /** What a machine of that name promised is not known to another one, and nobody can tell their beats apart. */
    private static Reason refusalToAdd(ClusterState state, NonVoter node) {
        if (state.settings().nonVoter(node.name()).isPresent()) {
            return Reason.of(
                    "node-exists",
                    "%s is a node already; its id and its address are as when it was added",
                    node.name());
        }
        return state.node(node.name()).liveness() == Liveness.ABSENT
                ? null
                : Reason.of(
                        "node-name-used",
                        "%s was a node of this cluster before, and was removed: take a name that was never used",
                        node.name());
    }

    private static Reason refusalToRemove(ClusterState state, String name) {
        NodeState node = state.node(name);
        if (node.mayRunWhatItNames()) {
            return Reason.of(
                    "stop-node-first",
                    "%s is %s: stop it first ('node stop %1$s'), or see to it that its machine has no power and say "
                            + "so ('fence confirm %1$s')",
                    name,
                    node.liveness().word());
        }
        if (state.frozen() != null) {
            return Reason.of("cluster-frozen", "the cluster is frozen: %s", state.frozen().reason());
        }
        if (state.suspended()) {
            return Reason.of(
                    "no-quorum-for-removal",
                    "less than a majority of the voters is live: what is on the disk of %s may be nowhere else",
                    name);
        }
        for (GuestState guest : state.guests().values()) {
            if (guest.mayRunOn(name)) {
                return Reason.of("node-may-run-guest", "%s may still run on %s", guest.name(), name);
            }
            if (needs(state, guest, name)) {
                return Reason.of(
                        "node-has-newest-data",
                        "the newest data of %s is on %s: start the node, or give the data up first with 'guest "
                                + "accept-loss' or 'guest remove'",
                        guest.name(),
                        name);
            }
            if (!guest.removing() && guest.spec().replication().targets().contains(name)) {
                return Reason.of(
                        "node-is-target",
                        "%s is in replication.targets of %s: name another node first with 'guest set'",
                        name,
                        guest.name());
            }
        }
        return null;
    }

    /** Whether something is lost with the node that nobody has given up. */
    private static boolean needs(ClusterState state, GuestState guest, String node) {
        boolean hasNewest = state.hasRules(RulesVersion.V5) && guest.isAtRest() ? guest.hasUnsavedDataOn(node) : guest.hasNewestVolumeOn(node);
        return !guest.removing() && !guest.lossAccepted() && (hasNewest || NodeCommands.isOnlyOn(guest, node));
    }
}
