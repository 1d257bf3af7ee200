package dev.holdfast.simulator.world;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.AliveIsLeftAlone;
import dev.holdfast.simulator.invariant.AnswersInTime;
import dev.holdfast.simulator.invariant.EpochsNeverRepeat;
import dev.holdfast.simulator.invariant.EvidenceSuffices;
import dev.holdfast.simulator.invariant.FencedNeverActs;
import dev.holdfast.simulator.invariant.GoodCopyIsKept;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.LeaseIsUnbroken;
import dev.holdfast.simulator.invariant.LeaseStep;
import dev.holdfast.simulator.invariant.NoDoubleRun;
import dev.holdfast.simulator.invariant.NoRollback;
import dev.holdfast.simulator.invariant.NoSilentLoss;
import dev.holdfast.simulator.invariant.OwnFenceEndsLease;
import dev.holdfast.simulator.invariant.PlansAreKept;
import dev.holdfast.simulator.invariant.PowerStep;
import dev.holdfast.simulator.invariant.RefuserIsPassedOver;
import dev.holdfast.simulator.invariant.RollbackIsDone;
import dev.holdfast.simulator.invariant.RulesAreRestored;
import dev.holdfast.simulator.invariant.Run;
import dev.holdfast.simulator.invariant.RunningIsPossible;
import dev.holdfast.simulator.invariant.ServingIsSpared;
import dev.holdfast.simulator.invariant.StateIsItsFold;
import dev.holdfast.simulator.invariant.StoppedStaysStopped;
import dev.holdfast.simulator.invariant.StrandedIsMoved;
import dev.holdfast.simulator.invariant.UnfitPoolIsNoTarget;
import dev.holdfast.simulator.invariant.VolumeChange;
import dev.holdfast.simulator.invariant.WaitsAreJustified;
import dev.holdfast.simulator.invariant.power.FalseFenceIsShort;
import dev.holdfast.simulator.invariant.power.FencingEnds;
import dev.holdfast.simulator.invariant.power.LiveIsNeverFenced;
import dev.holdfast.simulator.invariant.power.NoNeedlessCut;
import dev.holdfast.simulator.invariant.power.OffIsTrue;
import dev.holdfast.simulator.invariant.promise.PromisesAreKept;
import dev.holdfast.simulator.invariant.promise.PromisesKeepGuests;
import dev.holdfast.simulator.invariant.promise.StatedLossIsTrue;
import dev.holdfast.simulator.mutation.Parts;
import java.util.Collection;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/** All invariants of a run, told of everything. */
public final class Judges {

    private final List<Invariant> all;

    /**
     * Every invariant there is.
     *
     * @param rho the smallest clock error that any settings of the run allow, as it is known then
     */
    static Judges everything(Parts parts, DoubleSupplier rho) {
        return new Judges(List.of(
                new NoDoubleRun(), new LeaseIsUnbroken(), new RunningIsPossible(), new FencedNeverActs(),
                new EpochsNeverRepeat(), new EvidenceSuffices(rho), new NoSilentLoss(), new NoRollback(),
                new StoppedStaysStopped(), new UnfitPoolIsNoTarget(), new StateIsItsFold(parts::decide),
                new AnswersInTime(), new OwnFenceEndsLease(), new AliveIsLeftAlone(), new RefuserIsPassedOver(), new PlansAreKept(),
                new WaitsAreJustified(), new RulesAreRestored(), new GoodCopyIsKept(), new RollbackIsDone(),
                new PromisesAreKept(), new PromisesKeepGuests(), new StatedLossIsTrue(), new ServingIsSpared(),
                new StrandedIsMoved()));
    }

    /** These, and those of power fencing. */
    Judges withPowerFencing() {
        List<Invariant> power =
                List.of(new OffIsTrue(), new NoNeedlessCut(), new LiveIsNeverFenced(), new FalseFenceIsShort(), new FencingEnds());
        return new Judges(Stream.concat(power.stream(), all.stream()).toList());
    }

    /** What must hold even if a level lies, when guests may run twice for a moment. */
    static Judges ofDamage() {
        return new Judges(List.of(new LiveIsNeverFenced(), new FalseFenceIsShort()));
    }

    Judges(List<Invariant> all) {
        this.all = List.copyOf(all);
    }

    void started(Run run, Collection<Run> running) {
        for (Invariant each : all) {
            each.started(run, running);
        }
    }

    void resumed(Run run, Collection<Run> running) {
        for (Invariant each : all) {
            each.resumed(run, running);
        }
    }

    void ended(Run run) {
        for (Invariant each : all) {
            each.ended(run);
        }
    }

    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        for (Invariant each : all) {
            each.appended(beat, offset, sentNanos, nowNanos);
        }
    }

    void reported(Message report) {
        for (Invariant each : all) {
            each.reported(report);
        }
    }

    void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        for (Invariant each : all) {
            each.decided(decision, before, after, inputNanos);
        }
    }

    void committed(List<Input> inputs, ClusterState state, Collection<Run> running) {
        for (Invariant each : all) {
            each.committed(inputs, state, running);
        }
    }

    void lease(LeaseStep step) {
        for (Invariant each : all) {
            each.lease(step);
        }
    }

    void guard(GuardStep step) {
        for (Invariant each : all) {
            each.guard(step);
        }
    }

    void readOwnFence(String node, Incarnation incarnation) {
        for (Invariant each : all) {
            each.readOwnFence(node, incarnation);
        }
    }

    public void power(PowerStep step) {
        for (Invariant each : all) {
            each.power(step);
        }
    }

    public void volume(VolumeChange change) {
        for (Invariant each : all) {
            each.volume(change);
        }
    }

    boolean hasPending(ClusterState state) {
        return all.stream().anyMatch(each -> each.pending(state).isPresent());
    }

    void settled(ClusterState state, Collection<Run> running) {
        for (Invariant each : all) {
            each.settled(state, running);
        }
    }

    void over(ClusterState state) {
        for (Invariant each : all) {
            each.over(state);
        }
    }
}
