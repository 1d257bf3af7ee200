package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand.DropDivergent;
import dev.holdfast.core.mirror.Migration;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication.Branch;
import dev.holdfast.core.state.Replication.Hold;
import java.util.List;

/** What people ask about the copies of a guest. */
public final class ReplicationCommands {

    private ReplicationCommands() {}

    /** Also of a guest whose replication is paused: whoever asks for one copy knows what for. */
    public static Answer now(Turn turn, GuestState guest, String command) {
        String obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (guest.openMigration().filter(Migration::isBeforeSwitch).isPresent()) {
            return Answer.no(guest.name() + " is migrating; ask again when it has arrived");
        }
        Runner runner = ((GuestPhase.Running) guest.phase()).runner();
        turn.decide(Rule.OPERATOR, new GuestEvent.ReplicateNow(
                guest.name(), runner.epoch(), runner.node(), runner.incarnation(), command));
        return Answer.yes(runner.node() + " takes a snapshot of " + guest.name() + " and sends it");
    }

    public static Answer pause(Turn turn, GuestState guest, String who, String why) {
        String obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (!new Hold(who, why).equals(guest.replication().hold())) {
            turn.decide(Rule.OPERATOR, new GuestEvent.ReplicationPaused(guest.name(), who, why));
            hold(turn, guest, ((GuestPhase.Running) guest.phase()).runner(), true);
        }
        return Answer.yes("the replication of " + guest.name() + " is paused: until it is resumed, a failover loses "
                + "everything since the last copy");
    }

    /** Also of a guest that does not run now: whoever runs it next is then not told to hold. */
    public static Answer resume(Turn turn, GuestState guest) {
        if (!guest.replication().isPaused()) {
            return Answer.no("the replication of " + guest.name() + " is not paused");
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.ReplicationResumed(guest.name()));
        for (Runner runner : guest.runners()) {
            hold(turn, guest, runner, false);
        }
        return Answer.yes("the replication of " + guest.name() + " goes on");
    }

    static void hold(Turn turn, GuestState guest, Runner runner, boolean hold) {
        turn.decide(Rule.OPERATOR, new GuestEvent.HoldReplication(
                guest.name(), runner.epoch(), runner.node(), runner.incarnation(), hold));
    }

    /** An order that is lost with the life of its node is given again to the next one. */
    public static Answer drop(Turn turn, GuestState guest, DropDivergent drop, String who, String why) {
        List<Branch> branches = guest.replication().branches();
        Branch found = branches.stream()
                .filter(branch -> branch.is(drop.node(), drop.aside()))
                .findFirst()
                .orElse(null);
        if (found == null) {
            return Answer.no("no divergent branch '" + drop.aside() + "' of " + guest.name() + " on " + drop.node()
                    + "; there " + (branches.isEmpty() ? "are none" : "is " + String.join(", ", branches.stream()
                            .map(branch -> branch.aside() + " on " + branch.node())
                            .toList())));
        }
        if (!turn.state().node(drop.node()).isLive()) {
            return Answer.no(drop.node() + " is " + turn.state().node(drop.node()).liveness().word()
                    + "; ask again when it is back");
        }
        Branches.order(turn, guest, found, who + (why.isBlank() ? "" : ": " + why), Rule.OPERATOR);
        return Answer.yes(drop.node() + " deletes " + drop.aside() + " of " + guest.name() + ", "
                + found.bytes() + " bytes that are nowhere else");
    }

    /** Why nobody can carry out an order about the run of a guest; null if its owner can. */
    private static String obstacle(ClusterState state, GuestState guest) {
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return guest.name() + " is not running";
        }
        String node = running.runner().node();
        return state.node(node).isLive()
                ? null
                : guest.name() + " runs on " + node + ", which is " + state.node(node).liveness().word();
    }
}
