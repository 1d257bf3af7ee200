package dev.holdfast.core.decide.storage;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand.DropDivergent;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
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
        Reason obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (guest.openMigration().filter(Migration::isBeforeSwitch).isPresent()) {
            return Answer.no(
                    Reason.of("guest-migrating", "%s is migrating; ask again when it has arrived", guest.name()));
        }
        Runner runner = ((GuestPhase.Running) guest.phase()).runner();
        turn.decide(
                Rule.OPERATOR,
                new GuestEvent.ReplicateNow(
                        guest.name(), runner.epoch(), runner.node(), runner.incarnation(), command));
        return Answer.yes(
                Reason.of("snapshot-ordered", "node %s takes a snapshot of %s and sends it", runner.node(), guest.name())
                        .formerly("%s takes a snapshot of %s and sends it"));
    }

    public static Answer pause(Turn turn, GuestState guest, String who, String why) {
        Reason obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (!new Hold(who, why).equals(guest.replication().hold())) {
            turn.decide(Rule.OPERATOR, new GuestEvent.ReplicationPaused(guest.name(), who, why));
            hold(turn, guest, ((GuestPhase.Running) guest.phase()).runner(), true);
        }
        return Answer.yes(Reason.of(
                "pause-accepted",
                "the replication of %s is paused: until it is resumed, a failover loses everything since the last copy",
                guest.name()));
    }

    /** Also of a guest that does not run now: whoever runs it next is then not told to hold. */
    public static Answer resume(Turn turn, GuestState guest) {
        if (!guest.replication().isPaused()) {
            return Answer.no(Reason.of("not-paused", "the replication of %s is not paused", guest.name()));
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.ReplicationResumed(guest.name()));
        for (Runner runner : guest.runners()) {
            hold(turn, guest, runner, false);
        }
        return Answer.yes(Reason.of("replication-resumed", "resumed the replication of %s", guest.name())
                .formerly("the replication of %s goes on"));
    }

    public static void hold(Turn turn, GuestState guest, Runner runner, boolean hold) {
        turn.decide(
                Rule.OPERATOR,
                new GuestEvent.HoldReplication(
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
            return Answer.no(Reason.of(
                    "no-such-branch",
                    "no divergent branch '%s' of %s on %s; %s",
                    drop.aside(),
                    guest.name(),
                    drop.node(),
                    branches.isEmpty()
                            ? Reason.of("no-branches", "there are none")
                            : Reason.of(
                                    "branches",
                                    "there is %s",
                                    Reason.join(
                                            ", ",
                                            branches.stream()
                                                    .map(branch -> Reason.of(
                                                            "branch", "%s on %s", branch.aside(), branch.node()))
                                                    .toList()))));
        }
        if (!turn.state().node(drop.node()).isLive()) {
            return Answer.no(Reason.of(
                    "wait-for-node",
                    "%s is %s; ask again when it is back",
                    drop.node(),
                    turn.state().node(drop.node()).liveness().word()));
        }
        Branches.order(
                turn,
                guest,
                found,
                Reason.of("branch-drop-asked", "%s%s", who, why.isBlank() ? "" : Reason.of("detail", ": %s", why)),
                Rule.OPERATOR);
        return Answer.yes(Reason.of(
                "branch-drop-ordered",
                "%s deletes %s of %s, %s bytes that are nowhere else",
                drop.node(),
                drop.aside(),
                guest.name(),
                found.bytes()));
    }

    /** Why nobody can carry out an order about the run of a guest; null if its owner can. */
    private static Reason obstacle(ClusterState state, GuestState guest) {
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return Reason.of("not-running", "%s is not running", guest.name());
        }
        String node = running.runner().node();
        return state.node(node).isLive()
                ? null
                : Reason.of(
                        "owner-not-live",
                        "%s runs on %s, which is %s",
                        guest.name(),
                        node,
                        state.node(node).liveness().word());
    }
}
