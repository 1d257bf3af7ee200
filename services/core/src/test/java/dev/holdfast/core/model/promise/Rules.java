package dev.holdfast.core.model.promise;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.Promise;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Optional;

/** The rules as the product has them. Each of the {@link Mistakes} breaks one. Now is zero on every clock. */
class Rules {
    static final Duration NOW = Duration.ZERO;

    Timing timing(Timing configured) {
        return configured;
    }

    PromiseTimes times(Timing timing) {
        return PromiseTimes.of(timing);
    }

    int needed(int otherVoters) {
        return GuardLease.promisesNeeded(otherVoters);
    }

    GuardLease beforeHeartbeat(GuardLease lease, HeartbeatNotice notice) {
        return lease.beforeHeartbeat(notice, NOW);
    }

    GuardLease fed(GuardLease lease, Holder.Feeding feeding) {
        return lease.fed(feeding.left(), feeding.wd(), NOW);
    }

    boolean mayArm(GuardLease lease, Holder.Feeding feeding) {
        return !lease.isOutdated(feeding.left());
    }

    /** The ask from which a "yes" counts. */
    Asked counted(Asked answered) {
        return answered;
    }

    /** Empty if the deadline stays, and the device is not fed. */
    Optional<Duration> deadline(GuardLease lease, int needed, boolean hasDevice) {
        return lease.renewal(needed, hasDevice, NOW).map(GuardLease.Renewal::deadline);
    }

    boolean isExpiryFinal() {
        return true;
    }

    int incarnationOfNewProcess() {
        return 1;
    }

    /** Whether a witness's guard looks at an ask. It does so while it is armed by services that announce their heartbeats. */
    boolean mayPromise(boolean armed) {
        return armed;
    }

    boolean saysYes(Witness witness) {
        return witness.promise().confirmed();
    }

    Promise beforeHeartbeat(Witness witness, long seq, long ackedSeq) {
        return witness.promise().beforeHeartbeat(seq, ackedSeq, NOW);
    }

    /** Whether the heartbeat withholds the word for a fence. */
    boolean names(Witness witness) {
        return witness.promise().isNamed();
    }

    Promise inNewIncarnation(Promise promise) {
        return promise.inNewIncarnation();
    }

    Promise ofNewGuard() {
        return Promise.NONE;
    }

    /** A new incarnation has read nothing yet. */
    Duration waitedInNewIncarnation(Duration waited) {
        return Duration.ZERO;
    }

    boolean isRefused(NodeState node) {
        return PromiseRules.isRefused(node);
    }

    ClusterState decide(ClusterState state, Heartbeat beat) {
        return Reader.decide(state, beat);
    }
}
