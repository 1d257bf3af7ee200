package dev.holdfast.core.decide.membership;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.util.Objects;

/**
 * Whether a voter has guests changes only with its machine. A replaced node holds no copy of anything, so none is given up, and its new
 * machine is made with the right storage. Settings of an older client, which knows no such voters, are refused by the same rule.
 */
public final class GuestlessRule {
    private GuestlessRule() {}

    static Reason refusalOf(ClusterState state, ClusterSettings next) {
        for (String voter : next.voters()) {
            NodeState node = state.node(voter);
            boolean changes = !GuestlessVoter.find(state.settings().guestless(), voter)
                    .equals(GuestlessVoter.find(next.guestless(), voter));
            boolean awaitsMachine = node.incarnation() != null && node.isOfMachineBefore(node.incarnation());
            if (changes && !awaitsMachine) {
                return Reason.of(
                        "guestless-needs-replacement",
                        "whether %s takes guests changes only with its machine; use 'join --replace %1$s' or 'node replace %1$s'",
                        voter);
            }
        }
        return refusalByGuests(state, next);
    }

    /** Why a guest's rules forbid these voters without guests; null if none does. */
    public static Reason refusalByGuests(ClusterState state, ClusterSettings next) {
        return state.guests().values().stream()
                .filter(guest -> !guest.removing())
                .map(guest -> refusalOf(next, guest.spec()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Why the guest cannot be declared so; null unless it names a voter without guests. */
    public static Reason refusalOf(ClusterSettings settings, GuestSpec spec) {
        for (GuestlessVoter voter : settings.guestless()) {
            String field = fieldNaming(spec, voter.name());
            if (field != null) {
                return Reason.of(
                        "names-guestless-voter",
                        "%s of %s names %s, a voter without guests; remove it there, and choose from %s",
                        field,
                        spec.name(),
                        voter.name(),
                        settings.nodesForGuests());
            }
        }
        return null;
    }

    private static String fieldNaming(GuestSpec spec, String node) {
        if (spec.replication().targets().contains(node)) {
            return "replication.targets";
        }
        if (spec.nodes().allowed().contains(node)) {
            return "nodes.allowed";
        }
        return spec.nodes().preferred().contains(node) ? "nodes.preferred" : null;
    }
}
