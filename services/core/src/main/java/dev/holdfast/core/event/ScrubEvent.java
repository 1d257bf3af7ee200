package dev.holdfast.core.event;

/** What a node's scrub has found. It changes no state: that follows the reports. */
public sealed interface ScrubEvent extends GuestEvent {

    /** @param blocks blocks and files that were replaced from a good copy; 0 if earlier damage is gone */
    record CopyHealed(String guest, String node, long blocks) implements ScrubEvent {
        @Override
        public String summary() {
            return blocks == 0
                    ? guest + ": its data on " + node + " is sound again"
                    : guest + ": the scrub on " + node + " healed " + blocks
                            + (blocks == 1 ? " damaged block" : " damaged blocks") + " from a good copy";
        }
    }

    /** Damage that the node cannot heal by itself. */
    record CopyDamaged(String guest, String node, boolean live, String damage) implements ScrubEvent {
        @Override
        public String summary() {
            return guest + ": the scrub on " + node + " found damage in its " + (live ? "live disk: " : "copy: ")
                    + damage;
        }
    }
}
