package dev.holdfast.core.event;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;

/** A decision about the mirror or the live migration of a machine. */
public sealed interface MirrorEvent extends GuestEvent {
    /** Its mirror is syncing, in sync, lost or off. */
    record MirrorChanged(String guest, Mirror mirror) implements MirrorEvent {
        @Override
        public String summary() {
            return guest + ": " + mirror;
        }
    }

    /**
     * Its live migration has begun, advanced or ended.
     *
     * @param kept the node whose volume counts from here on; null unless it has ended
     */
    record MigrationChanged(String guest, Migration migration, String kept) implements MirrorEvent {
        @Override
        public String summary() {
            return guest + ": " + migration;
        }
    }
}
