package dev.holdfast.core.decide.storage;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication.Branch;
import java.time.Duration;

/**
 * The end of divergent branches. They are the only copy of what they hold, so one is deleted only by a person's word or
 * by the guest's own policy, and never while the guest does not run: then somebody may need it most. Policies count log
 * time, which stands still while the cluster does: a branch is kept rather longer than too short.
 */
public final class Branches {

    private Branches() {}

    /** Orders the deletion of one branch that is due, once of each life of its node. False if none is. */
    public static boolean drop(Turn turn, GuestState guest) {
        for (Branch branch : guest.replication().branches()) {
            NodeState node = turn.state().node(branch.node());
            Reason why = whyDue(turn.state(), guest, branch);
            boolean isNews = node.isLive() && !node.incarnation().toString().equals(branch.dropAsked());
            if (why != null && isNews && turn.state().frozen() == null) {
                order(turn, guest, branch, why, branch.dropWhy() == null ? Rule.RETENTION : Rule.OPERATOR);
                return true;
            }
        }
        return false;
    }

    static void order(Turn turn, GuestState guest, Branch branch, Reason why, Rule rule) {
        NodeState node = turn.state().node(branch.node());
        turn.decide(
                rule,
                why,
                text -> new GuestEvent.DropAside(
                        guest.name(), branch.epoch(), branch.node(), node.incarnation(), branch.aside(), text));
    }

    private static Reason whyDue(ClusterState state, GuestState guest, Branch branch) {
        Duration keep = guest.spec().replication().keepDivergent();
        if (branch.dropWhy() != null) {
            return Reason.of("branch-drop-repeated", "%s", branch.dropWhy());
        }
        return keep != null && branch.since().hasPassed(keep, state)
                ? Reason.of("branch-expired", "keepDivergent is %s", DurationText.of(keep))
                : null;
    }
}
