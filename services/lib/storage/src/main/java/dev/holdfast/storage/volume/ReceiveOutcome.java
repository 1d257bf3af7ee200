package dev.holdfast.storage.volume;

import java.util.Optional;

/** What became of a receive. A failed one leaves every complete snapshot as it was. */
public sealed interface ReceiveOutcome {

    /**
     * The snapshot is complete and durable here.
     *
     * @param bytes of blocks received; 0 if it was here already
     * @param unusable why no guest could run on it here, one sentence for people; empty if one could
     */
    record Stored(StoredSnapshot snapshot, long bytes, Optional<String> unusable) implements ReceiveOutcome {

        public Stored(StoredSnapshot snapshot, long bytes) {
            this(snapshot, bytes, Optional.empty());
        }
    }

    /** @param detail one sentence for people */
    record Failed(Reason reason, String detail) implements ReceiveOutcome {
        public static Failed ofLaterEpoch(long epoch, long ofSender) {
            return new Failed(Reason.INVALID, "the snapshot is of epoch " + epoch + ", but its sender has only epoch " + ofSender);
        }
    }

    enum Reason {
        /** The stream ended or failed before it was complete. */
        CUT,
        /** The stream is not an increment for this guest, or its content is not what its manifest says. */
        INVALID,
        /** The base it builds on is not here. */
        NO_BASE,
        /** The base is here, but what lies on it was changed by somebody. It was put aside: the same base will do now. */
        CHANGED,
        /** Another receive of the guest is under way. */
        BUSY,
        NO_SPACE,
        /** Writing failed otherwise. */
        IO
    }
}
