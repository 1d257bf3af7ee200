package dev.holdfast.core.event;

import java.time.Duration;

/** A decision about which of a guest's volumes can be trusted. */
public sealed interface VolumeEvent extends GuestEvent {

    String node();

    /** Its live volume on that node is missing, unreadable, read-only or full. */
    record VolumeDamaged(String guest, String node, String reason) implements VolumeEvent {
        @Override
        public String summary() {
            return guest + ": its volume on " + node + " is damaged: " + reason;
        }
    }

    /** That node has a live volume of it again. It is started if it is still the newest, and otherwise set aside. */
    record VolumeReturned(String guest, String node) implements VolumeEvent {
        @Override
        public String summary() {
            return guest + ": its volume on " + node + " is back";
        }
    }

    /**
     * The volume that its previous run left on that node counts as the newest again.
     *
     * @param epoch a new one, so that the next snapshot there is newer than any of the run that is given up
     * @param dataLoss how long that run may have written; null if that is unknown
     */
    record VolumeReinstated(String guest, String node, long epoch, Duration dataLoss) implements VolumeEvent {
        @Override
        public String summary() {
            return guest + " goes back to its volume on " + node
                    + (dataLoss == null ? ", data loss unknown" : ", data loss window " + dataLoss.toMillis() + " ms");
        }
    }

    /** The mirror of its previous run on that node cannot be promoted. */
    record PreviousCopyDropped(String guest, String node, String reason) implements VolumeEvent {
        @Override
        public String summary() {
            return guest + ": the mirror of its previous run on " + node + " is given up: " + reason;
        }
    }
}
