package dev.holdfast.core.safety;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Ancestor;
import dev.holdfast.core.volume.Snapshot;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rule R12: nothing deletes or overwrites data unless a copy that is at least as new is proven to be elsewhere, or a person said
 * so. The volume that a guest runs on is no such proof, because it may fail next.
 *
 * <p>Whatever deletes, replaces or makes data without a person's word asks here first. The decision maker, the nodes and the
 * simulator run this same code. A state that a node has read may be old: what it allows, every later state allows too.
 */
public final class CopyRule {

    /**
     * A write log that takes no more writes.
     *
     * @param lastCut sequence of the last snapshot whose cut it holds; 0 for none
     */
    public record WriteLog(long epoch, long generation, long lastCut) {}

    private CopyRule() {}

    /**
     * Whether a replica holds all that the log on that node does. The node waits for one of its own, because a disk elsewhere may
     * have failed since. Only a node that gets no replicas goes by those of others.
     */
    public static boolean mayDelete(WriteLog log, String node, GuestState guest) {
        Snapshot own = guest.replicas().get(node);
        if (isPreviousCopy(log, guest)) {
            return own != null && own.epoch() > log.epoch();
        }
        boolean getsReplicas = guest.isTarget(node) && !guest.hasNewestVolumeOn(node);
        return isNeverReplayed(log, guest)
                && (getsReplicas ? Stream.ofNullable(own) : guest.replicas().values().stream())
                        .anyMatch(copy -> copy.epoch() > log.epoch()
                                || copy.epoch() == log.epoch() && copy.sequence() > log.lastCut());
    }

    /** Whether no promotion can name that log any more. */
    public static boolean isNeverReplayed(WriteLog log, GuestState guest) {
        Mirror atBest = new Mirror(log.epoch(), log.generation(), Mirror.Stage.IN_SYNC, null, null, null, 0);
        boolean isOver = guest.lastWriter() != null && guest.lastWriter().epoch() > log.epoch()
                || guest.mirror() != null && guest.mirror().isAfter(atBest);
        return isOver && !isPreviousCopy(log, guest);
    }

    private static boolean isPreviousCopy(WriteLog log, GuestState guest) {
        return guest.previousCopy()
                .map(PreviousCopy::mirror)
                .filter(mirror -> mirror.epoch() == log.epoch() && mirror.generation() == log.generation())
                .isPresent();
    }

    /** Whether the volume that an earlier run left behind may go: a replica of the run of that epoch holds all of it. */
    public static boolean mayDeleteLeftover(GuestState guest, long epoch) {
        return guest.replicas().values().stream().anyMatch(copy -> copy.epoch() >= epoch);
    }

    /** Whether an order to delete such a volume still holds. It may be carried out late, when the newer copies have failed. */
    public static boolean isStillSurplus(GuestState guest) {
        return guest.waiting() == null
                && (guest.lastWriter() == null
                        || guest.hasNewestVolumeOn(guest.lastWriter().node())
                                && !guest.isDamagedOn(guest.lastWriter().node()));
    }

    /**
     * Whether the snapshots of an owner may take the place of this replica, without a branch.
     *
     * @param epoch of the owner's run
     * @param theirs ids of the snapshots that the owner has
     * @param ancestor what the owner's volume goes back to; empty if its release does not say, and then nothing is judged
     */
    public static boolean mayReplace(
            Snapshot replica, long epoch, Collection<String> theirs, Optional<Ancestor> ancestor) {
        if (replica.epoch() >= epoch || ancestor.isEmpty()) {
            return true;
        }
        // What the owner holds of an unrelated volume proves nothing: its own snapshots replace that too.
        return !Ancestor.NONE.equals(ancestor.get())
                && (theirs.contains(replica.id()) || ancestor.get().includes(replica));
    }

    /**
     * Whether an order of that epoch may take the live volume of its node away. A start in place raises no replica floor, so only a
     * snapshot shows that the guest has run there since, and that the order is read again.
     *
     * @param taken the snapshots that this node took
     */
    public static boolean mayDisplaceLive(long epoch, Collection<Snapshot> taken) {
        return taken.stream().allMatch(snapshot -> snapshot.epoch() <= epoch);
    }

    /**
     * Whether a start may make a volume, disk or TPM anew that is missing or empty. Otherwise that is damage.
     *
     * @param wasThere whether the guest's newest snapshot holds it
     */
    public static boolean mayMakeBlank(boolean isFirstStart, boolean wasThere) {
        return isFirstStart || !wasThere;
    }
}
