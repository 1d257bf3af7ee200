package dev.holdfast.replication.transfer;

import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.time.Duration;
import java.util.Optional;

/** What happens on the target's side, for the log and for reports. */
public sealed interface ReceiveEvent {

    /** @param from address of the other side */
    record Refused(String from, Refusal refusal) implements ReceiveEvent {}

    /** What was here was newer than the volume with which the owner began, and is a branch now. */
    record Kept(Hello hello, Aside aside) implements ReceiveEvent {}

    /** @param bytes received so far; told at each chunk, so keep it cheap */
    record Progress(Hello hello, long bytes) implements ReceiveEvent {}

    /**
     * The snapshot is complete and durable, and this was told before the owner was.
     *
     * @param base id of the snapshot it was built on; empty for a full copy, and for the rest of a cut transfer
     */
    record Stored(Hello hello, StoredSnapshot snapshot, long bytes, Duration took, Optional<String> base)
            implements ReceiveEvent {}

    /** The owner was told that its snapshot is stored, and this node has noted that both hold it: older ones may go. */
    record Answered(String guest, String volume) implements ReceiveEvent {}

    /** @param cause what ended it: {@code STALLED} and {@code KILLED} are cuts by this side */
    record Failed(Hello hello, Cause cause, String detail) implements ReceiveEvent {}

    enum Cause {
        CUT,
        STALLED,
        KILLED,
        INVALID,
        NO_BASE,
        CHANGED,
        BUSY,
        NO_SPACE,
        IO,
        /** It was stored, and no guest could run on it there: told after {@link Stored}. */
        UNUSABLE;

        static Cause of(ReceiveOutcome.Reason reason) {
            return switch (reason) {
                case CUT -> CUT;
                case INVALID -> INVALID;
                case NO_BASE -> NO_BASE;
                case CHANGED -> CHANGED;
                case BUSY -> BUSY;
                case NO_SPACE -> NO_SPACE;
                case IO -> IO;
            };
        }
    }
}
