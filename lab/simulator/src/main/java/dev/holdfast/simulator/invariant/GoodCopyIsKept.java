package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Rule R12. Data in a branch is not lost, and {@code maxDataLoss} and retention count as a person's word. That each loss is stated
 * is the business of {@link NoSilentLoss}.
 */
public final class GoodCopyIsKept extends Invariant {

    /** Guests whose next loss a person has accepted. */
    private final Set<String> accepted = new HashSet<>();

    /** By guest, the replica that was promoted on that word: it covers no older one. */
    private final Map<String, Snapshot> acceptedReplica = new HashMap<>();

    /** By guest, the mirror of an earlier run for which that word was used up: it covers no other copy. */
    private final Map<String, Long> acceptedMirror = new HashMap<>();

    @Override
    public String sentence() {
        return "an acknowledged write that one readable disk still holds is never lost or deleted, "
                + "unless a person accepted that very loss";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case GuestEvent.LossAccepted word -> {
                accepted.add(word.guest());
                acceptedReplica.remove(word.guest());
            }
            case GuestEvent.StartConfirmed _, GuestEvent.GuestRemoved _ -> {
                accepted.remove(decision.event().entity());
                acceptedMirror.remove(decision.event().entity());
            }
            case GuestEvent.PromoteReplica order -> judge(order, after.guests().get(order.guest()));
            case VolumeEvent.VolumeReinstated back -> {
                requireWord(after.guests().get(back.guest()), back.dataLoss(), true, back.summary());
                accepted.remove(back.guest());
            }
            default -> {}
        }
    }

    private void judge(GuestEvent.PromoteReplica order, GuestState guest) {
        boolean isOfEarlierRun = order.mirror() != null && !Duration.ZERO.equals(order.dataLoss());
        if (!isOfEarlierRun) {
            Snapshot first = accepted.contains(order.guest()) && order.mirror() == null
                    ? acceptedReplica.computeIfAbsent(order.guest(), _ -> order.minimum())
                    : null;
            requireWord(
                    guest, order.dataLoss(), first == null || order.minimum().isAtLeast(first), order.summary());
        } else if (!Long.valueOf(order.mirror().decision()).equals(acceptedMirror.get(order.guest()))) {
            requireWord(guest, order.dataLoss(), true, order.summary());
            acceptedMirror.put(order.guest(), order.mirror().decision());
            accepted.remove(order.guest());
        }
    }

    private void requireWord(GuestState guest, Duration loss, boolean isThatLoss, String what) {
        Duration limit = guest == null ? null : guest.spec().lossLimit();
        require(
                limit == null
                        || loss != null && loss.compareTo(limit) <= 0
                        || isThatLoss && accepted.contains(guest.name()),
                what + ", and nobody has accepted that loss");
    }

    @Override
    public void volume(VolumeChange change) {
        switch (change) {
            case VolumeChange.Deleted gone -> {
                String what = gone.node() + " deletes " + gone.what() + " of " + gone.guest();
                require(gone.isReadableElsewhere(), what + ", which no other readable disk holds");
                require(gone.hasSecondCopy(), what + ", and only the running guest's volume has its earlier runs");
            }
            case VolumeChange.MirrorGivenUp given ->
                fail(given.node() + " gives up the mirror of " + given.guest() + " while its own volume is damaged");
            default -> {}
        }
    }
}
