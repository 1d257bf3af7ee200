package dev.holdfast.view.cost;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;

/** A switchover as if it were over: the guest takes room on the target alone, and has left a replica behind. */
final class Arrival {

    private Arrival() {}

    /** A live migration ends as a move without it does. */
    static OperatorCommand.Request cold(OperatorCommand.Request request) {
        return request instanceof OperatorCommand.Switchover move
                ? new OperatorCommand.Switchover(move.guest(), move.to(), true, 0)
                : request;
    }

    /** The state after that switchover; the one after its request if the guest does not move now. */
    static ClusterState after(DryRun run, String guest) {
        return run.events(GuestEvent.StopGuest.class)
                .filter(stop -> stop.guest().equals(guest))
                .findFirst()
                .flatMap(stop -> Move.plannedTarget(stop.reason()).map(target -> arrived(run.after(), stop, target)))
                .orElse(run.after());
    }

    private static ClusterState arrived(ClusterState state, GuestEvent.StopGuest stop, String target) {
        Runner runner = new Runner(stop.node(), stop.incarnation(), stop.epoch());
        Snapshot replica = state.guests().get(stop.guest()).replicas().get(target);
        ClusterState stopped = Fold.apply(
                state,
                new GuestEvent.RunnerDischarged(stop.guest(), runner, GuestEvent.Ending.ASKED, null, null, "dry run"));
        var sentBack =
                new ReplicaReport.Replicated(stop.guest(), stop.node(), stop.incarnation(), replica, 0, Duration.ZERO);
        return Fold.apply(
                Observation.replicated(stopped, sentBack),
                new GuestEvent.PromoteReplica(
                        stop.guest(),
                        state.epochs() + 1,
                        target,
                        state.node(target).incarnation(),
                        replica,
                        Duration.ZERO));
    }
}
