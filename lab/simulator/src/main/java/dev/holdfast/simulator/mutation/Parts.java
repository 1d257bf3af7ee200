package dev.holdfast.simulator.mutation;

import dev.holdfast.core.agent.DiskRule;
import dev.holdfast.core.agent.IncarnationInput;
import dev.holdfast.core.agent.IncarnationLifecycle;
import dev.holdfast.core.agent.IncarnationState;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.StartRule;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.lease.ChainedLease;
import dev.holdfast.core.lease.Lease;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.safety.CutRule;
import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.ReplicaFloor;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What the simulated cluster is made of where safety hangs on it. Each method is the product's own code; a mutation
 * overrides the one or two that it breaks.
 */
public class Parts {

    /** The product as it is. */
    public static final Parts REAL = new Parts();

    protected Parts() {}

    public DecisionMaker.Outcome decide(ClusterState state, Input input) {
        return DecisionMaker.decide(state, input);
    }

    public Lease lease() {
        return new ChainedLease();
    }

    /** The lease side's clock, of the two that a machine has: the larger advance. */
    public long leaseClock(long boot, long raw) {
        return boot;
    }

    /** Whether a node's disk is an older image, by what the log knows of it. */
    public boolean diskWentBack(Incarnation incarnation, KnownBeat filed, KnownBeat known) {
        return DiskRule.diskWentBack(incarnation, filed, known);
    }

    /** Whether a node sends no beats while the disk of its guests hangs. */
    public boolean holdsBeatsBack() {
        return true;
    }

    public StartRule.Verdict judgeStart(StartGuest order, StartRule.Facts facts) {
        return StartRule.judge(order, facts);
    }

    /** Whether the floor of a start is filed before it. */
    public boolean filesStartFloor() {
        return true;
    }

    /** Decides for one guard. */
    public interface GuardRules {

        GuardLifecycle.Step decide(GuardState state, GuardInput input, GuardLifecycle.Now now);
    }

    /** Is called once for each guard that starts. */
    public GuardRules guard() {
        return GuardLifecycle::decide;
    }

    /** Why the guard does not launch a guest; empty if it does. */
    public Optional<GuardState.Denial> denialOfStart(GuardState state, Incarnation incarnation, Duration now) {
        return state.denialUnlessArmed(incarnation, now);
    }

    /** Whether each host of the run has a watchdog device. */
    public boolean hasDeviceEverywhere() {
        return false;
    }

    public IncarnationLifecycle.Step incarnation(IncarnationState state, IncarnationInput input) {
        return IncarnationLifecycle.decide(state, input);
    }

    public CutRule.Verdict judgeCut(PowerOrder order, CutRule.Facts facts) {
        return CutRule.judge(order, facts);
    }

    /** @param provenBefore whether this level has read the machine as off for an earlier order */
    public LevelSteps cutSteps(FenceNode order, FenceLevel level, Set<String> readOn, boolean provenBefore) {
        return LevelSteps.cut(level, readOn);
    }

    /** Whether an agent says that it has switched off only once the device has. */
    public boolean awaitsOff(FenceNode order) {
        return true;
    }

    /** Whether a node does one thing after the other for one guest. */
    public boolean oneAfterTheOther() {
        return true;
    }

    public boolean floorForbids(ReplicaFloor present, ReplicaFloor asked) {
        return VolumeRule.forbids(present, asked);
    }

    public boolean mayDelete(CopyRule.WriteLog log, String node, GuestState guest) {
        return CopyRule.mayDelete(log, node, guest);
    }

    public boolean filesReplicaFloor(ReplicaFloor asked) {
        return true;
    }

    /** A mistake in the simulated mirror or live migration. {@link Mutation} says what each is. */
    public enum Slip {
        ROLLBACK_SKIPPED, PROMOTED_AGAIN,
        WRITE_NOT_AWAITED, ALONE_BEFORE_RECORD, SYNC_BEFORE_SNAPSHOT, GENERATION_NOT_COMPARED, MIRROR_RECONNECTS, STARTED_BEFORE_REPLAY,
        MIRROR_OUTLIVES_FLOOR, RELEASE_ASKS_QEMU, RUNS_BESIDE_SOURCE, SOURCE_LEFT_BEHIND, READ_ERROR_ENDS_MIRROR,
        ADOPTED_LOG_NOT_CUT
    }

    /** Whether nodes make it. */
    public boolean slips(Slip slip) {
        return false;
    }
}
