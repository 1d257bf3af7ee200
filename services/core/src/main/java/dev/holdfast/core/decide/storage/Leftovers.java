package dev.holdfast.core.decide.storage;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;

/** The live volumes that earlier runs and promotions have left on other nodes. They are out of date, and must not stay live. */
public final class Leftovers {

    /** A damaged volume stays listed for so long after the guest has left it, so that alerts see it. */
    private static final Duration DAMAGE_STAYS = Duration.ofSeconds(5);

    private Leftovers() {}

    /** Orders one of them to be set aside. False if none is due. */
    public static boolean setAside(Turn turn, GuestState guest, Runner runner) {
        ClusterState state = turn.state();
        if (guest.lastWriter().epoch() != runner.epoch() || state.frozen() != null) {
            return false;
        }
        for (String other : guest.liveCopies()) {
            NodeState node = state.node(other);
            String asked = node.incarnation() + "/" + runner.epoch();
            boolean isDue = !other.equals(runner.node())
                    && node.isLive()
                    && !asked.equals(guest.asideAsked().get(other))
                    && (guest.move() != null || !isStillNeeded(state, guest, runner, other))
                    && !(guest.surplus().containsKey(other) && guest.mayRunOn(other));
            if (isDue) {
                turn.decide(
                        Rule.R11_PROMOTION,
                        new GuestEvent.SetAside(
                                guest.name(),
                                runner.epoch(),
                                other,
                                node.incarnation(),
                                guest.promotedFrom(),
                                null,
                                surplus(state, guest, runner, other)));
                return true;
            }
        }
        return false;
    }

    /** Until the present run has a replica, what a live migration or a mirrored run left is the newest second copy. */
    private static boolean isStillNeeded(ClusterState state, GuestState guest, Runner runner, String node) {
        if (guest.isDamagedOn(node)
                && guest.phase() instanceof GuestPhase.Running running
                && !running.since().hasPassed(DAMAGE_STAYS, state)) {
            return true;
        }
        boolean isSecondCopy = guest.surplus().containsKey(node)
                || guest.previousCopy().filter(copy -> copy.isVolumeOn(node)).isPresent();
        return isSecondCopy && !CopyRule.mayDeleteLeftover(guest, runner.epoch());
    }

    /** A volume that is in the way of a move goes early. Since rules 4 it is kept as a branch then. */
    private static long surplus(ClusterState state, GuestState guest, Runner runner, String node) {
        boolean isKept = state.hasRules(RulesVersion.V4) && !CopyRule.mayDeleteLeftover(guest, runner.epoch());
        return isKept ? 0 : guest.surplus().getOrDefault(node, 0L);
    }
}
