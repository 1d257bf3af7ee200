package dev.holdfast.core.state;

import java.util.Map;

/**
 * Which of a guest's volumes can be trusted. Before rules 4 it is always {@link #NONE}.
 *
 * @param damaged by node, why the live volume there cannot be used
 * @param previous null for none; see {@link GuestState#previousCopy}
 * @param crashed whether its last run ended without an orderly stop, so that nobody knows which blocks it wrote
 * @param mirrorTried whether its mirror was to be promoted since its last run
 */
public record VolumeStatus(Map<String, String> damaged, PreviousCopy previous, boolean crashed, boolean mirrorTried) {

    public static final VolumeStatus NONE = new VolumeStatus(Map.of(), null, false, false);

    public VolumeStatus {
        damaged = Sorted.map(damaged);
    }

    /** @param reason null if the volume there is sound, or gone */
    public VolumeStatus withDamage(String node, String reason) {
        return new VolumeStatus(
                reason == null ? Sorted.without(damaged, node) : Sorted.with(damaged, node, reason),
                previous,
                crashed,
                mirrorTried);
    }

    public VolumeStatus withPrevious(PreviousCopy copy) {
        return new VolumeStatus(damaged, copy, crashed, mirrorTried);
    }

    public VolumeStatus withCrashed(boolean hasCrashed) {
        return new VolumeStatus(damaged, previous, hasCrashed, mirrorTried);
    }

    public VolumeStatus withMirrorTried(boolean wasTried) {
        return new VolumeStatus(damaged, previous, crashed, wasTried);
    }
}
