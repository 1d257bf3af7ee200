package dev.holdfast.core.decide.replica;

import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;

/** What would be lost by promoting a snapshot: the owner's life after it, on the owner's own clock. */
public final class DataLoss {

    private DataLoss() {}

    /**
     * The owner's last beat minus the snapshot, plus one beat, since it may have written until just before the
     * next one.
     *
     * <p>A snapshot may have been taken after the last beat that reached the log: then the owner was cut off and went
     * on writing, so nothing but the snapshot of the stopped volume is ever called complete.
     *
     * @return zero only if the snapshot is the newest state there is; null if it cannot be known, as when the owner's
     *     clock began anew between the two
     */
    public static Duration of(ClusterState state, GuestState guest, Snapshot snapshot) {
        LastWriter writer = guest.lastWriter();
        if (writer == null || isFinal(guest, snapshot)) {
            return Duration.ZERO;
        }
        boolean sameClock = writer.lastSentAt() != null
                && writer.node().equals(snapshot.owner())
                && writer.incarnation().boot() == snapshot.ownerIncarnation().boot();
        if (!sameClock) {
            return null;
        }
        Duration behind = writer.lastSentAt().minus(snapshot.takenAt()).plus(state.settings().timing().beat());
        Duration beat = state.settings().timing().beat();
        return behind.compareTo(beat) < 0 ? beat : behind;
    }

    /**
     * What going back to that copy loses; null if the clocks cannot be compared. It holds all that a replica of its own run holds,
     * which is the closer bound when the owner's heartbeats stopped before its snapshots did.
     */
    static Duration since(ClusterState state, GuestState guest, PreviousCopy copy) {
        Duration loss = sinceNextRun(state, guest, copy);
        Snapshot replica = guest.replicas().get(copy.node());
        Duration ofReplica = replica != null && replica.epoch() == copy.epoch() ? of(state, guest, replica) : null;
        return loss != null && ofReplica != null && ofReplica.compareTo(loss) < 0 ? ofReplica : loss;
    }

    private static Duration sinceNextRun(ClusterState state, GuestState guest, PreviousCopy copy) {
        LastWriter writer = guest.lastWriter();
        boolean sameClock = writer.lastSentAt() != null
                && writer.node().equals(copy.next().node())
                && writer.incarnation().boot() == copy.next().incarnation().boot();
        return sameClock ? writer.lastSentAt().minus(copy.nextSince()).plus(state.settings().timing().beat()) : null;
    }

    /** What the promotion that is under way on that node loses, if it has made the volume from that snapshot. */
    public static Duration ofPromotion(ClusterState state, GuestState guest, String node, Snapshot snapshot) {
        if (guest.isMirroredOn(node)) {
            return Duration.ZERO;
        }
        PreviousCopy copy = PreviousCopies.promotedOn(guest, node).orElse(null);
        return copy != null && snapshot.epoch() == copy.epoch() ? since(state, guest, copy) : of(state, guest, snapshot);
    }

    /** Whether only a person may accept that loss, which is null if it is unknown. */
    public static boolean exceedsLimit(GuestState guest, Duration loss) {
        Duration limit = guest.spec().lossLimit();
        return limit != null && (loss == null || loss.compareTo(limit) > 0);
    }

    private static boolean isFinal(GuestState guest, Snapshot snapshot) {
        return guest.plan().isFinal(snapshot, guest.finalSnapshot());
    }
}
