package dev.holdfast.core.copy;

import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.volume.Snapshot;
import java.util.List;
import java.util.Map;

/**
 * Which of a guest's volumes can be trusted. Before rules 4 it is always {@link #NONE}.
 *
 * @param damaged by node, why the live volume there cannot be used
 * @param previous null for none; see {@link GuestState#previousCopy}
 * @param crashed whether its last run ended without an orderly stop, so that nobody knows which blocks it wrote
 * @param mirrorTried whether its mirror was to be promoted since its last run
 * @param accepted the replica that was ordered on a person's word, which then covers no older one; null for none
 * @param earlierOn nodes that have no copy of it yet, and may still hold replicas of a removed guest of its name
 */
public record VolumeStatus(
        Map<String, String> damaged,
        PreviousCopy previous,
        boolean crashed,
        boolean mirrorTried,
        Snapshot accepted,
        List<String> earlierOn) {

    public static final VolumeStatus NONE = new VolumeStatus(Map.of(), null, false, false, null, List.of());

    public VolumeStatus {
        damaged = Sorted.map(damaged);
        earlierOn = List.copyOf(earlierOn);
    }

    /** @param reason null if the volume there is sound, or gone */
    public VolumeStatus withDamage(String node, String reason) {
        return new VolumeStatus(
                reason == null ? Sorted.without(damaged, node) : Sorted.with(damaged, node, reason),
                previous,
                crashed,
                mirrorTried,
                accepted,
                earlierOn);
    }

    public VolumeStatus withPrevious(PreviousCopy copy) {
        return new VolumeStatus(damaged, copy, crashed, mirrorTried, accepted, earlierOn);
    }

    public VolumeStatus withCrashed(boolean hasCrashed) {
        return new VolumeStatus(damaged, previous, hasCrashed, mirrorTried, accepted, earlierOn);
    }

    public VolumeStatus withMirrorTried(boolean wasTried) {
        return new VolumeStatus(damaged, previous, crashed, wasTried, accepted, earlierOn);
    }

    public VolumeStatus withAccepted(Snapshot replica) {
        return new VolumeStatus(damaged, previous, crashed, mirrorTried, replica, earlierOn);
    }

    public VolumeStatus withEarlierOn(List<String> nodes) {
        return new VolumeStatus(damaged, previous, crashed, mirrorTried, accepted, nodes);
    }

    /** That node has taken in the guest's own data, and so has dealt with what it held before. */
    public VolumeStatus withCopyOn(String node) {
        return withEarlierOn(
                earlierOn.stream().filter(other -> !other.equals(node)).toList());
    }
}
