package dev.holdfast.simulator.invariant.promise;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.GuardStep;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.Run;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A node may write on promises long after its last heartbeat, and the stated loss counts that time. Left out is what no other node can
 * know: the rest of its lease once nobody hears it.
 */
public final class StatedLossIsTrue extends Invariant {
    private static final Duration LATE_KILL = Duration.ofSeconds(1);

    private final Map<Long, GuardStep.LastWrite> byEpoch = new HashMap<>();
    private final Map<NodeLife, Duration> longestLease = new HashMap<>();

    @Override
    public String sentence() {
        return "a stated loss covers all that the guest wrote while another node heard its node or its guard";
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        longestLease.merge(
                new NodeLife(beat.node(), beat.incarnation()),
                beat.leaseAndWd(),
                (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    @Override
    public void guard(GuardStep step) {
        if (step instanceof GuardStep.LastWrite write) {
            byEpoch.put(write.run().epoch(), write);
        }
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        if (decision.event() instanceof GuestEvent.PromoteReplica promote
                && promote.mirror() == null
                && promote.dataLoss() != null
                && promote.dataLoss().isPositive()
                && byEpoch.get(promote.minimum().epoch()) instanceof GuardStep.LastWrite(Run run, Duration clock)
                && run.incarnation().equals(promote.minimum().ownerIncarnation())) {
            Duration lost = clock.minus(promote.minimum().takenAt());
            Duration unheard = longestLease
                    .get(new NodeLife(run.node(), run.incarnation()))
                    .plus(LATE_KILL);
            require(
                    lost.compareTo(promote.dataLoss().plus(unheard)) <= 0,
                    promote.summary() + ", but " + run + " wrote for " + lost.toMillis() + " ms after that snapshot");
        }
    }
}
