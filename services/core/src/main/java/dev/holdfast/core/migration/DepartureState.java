package dev.holdfast.core.migration;

import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import java.time.Duration;

/** Where the source of a live migration stands. {@link DepartureSteps} has the transitions. */
public sealed interface DepartureState {
    /** Nothing is done yet. */
    record Ordered() implements DepartureState {}

    /** It looks whether this machine can migrate at all. */
    record Checking() implements DepartureState {}

    /** One machine leaves a node at a time: together none might ever catch up with its memory. */
    record Queued() implements DepartureState {}

    /** It waits for a mirror on the target. */
    record Linking() implements DepartureState {}

    /** It takes the run's last snapshot. */
    record Snapshotting(long generation) implements DepartureState {}

    /**
     * It waits until the target has that snapshot, and the log shows the mirror in sync.
     *
     * @param sentAt when the snapshot was last on its way
     */
    record Replicating(long generation, Duration sentAt) implements DepartureState {}

    /** The target makes a live volume. */
    record Preparing(long generation) implements DepartureState {}

    /** It waits for the target's QEMU, and compares it with its own. */
    record Comparing(long generation) implements DepartureState {}

    /**
     * It has reported that the target differs, and keeps the channel open until the log shows that. A target that ended sooner
     * would make this a failed migration, after which a drain waits for a person.
     */
    record Refusing(String reason, Duration since) implements DepartureState {}

    /**
     * The memory is on its way.
     *
     * @param movedAt when the bytes that were sent last grew
     */
    record Sending(long generation, long sentBytes, Duration movedAt, Duration measuredAt) implements DepartureState {}

    /** The machine stands still, until the target has its memory and each write. */
    record Paused(long generation) implements DepartureState {}

    /** It asks its mirror never to report again. */
    record HandingOver(long generation) implements DepartureState {}

    /** It has handed over, and ends its QEMU. There is no way back. */
    record Quitting() implements DepartureState {}

    /** The end: the machine is no longer here. */
    record Left() implements DepartureState {}

    /** The end: the machine runs on here. */
    record Stays(Outcome outcome, String reason) implements DepartureState {}

    /** Of the mirror that carries its disks; 0 while it has none. */
    default long generation() {
        return 0;
    }

    default boolean needsMirror() {
        return this instanceof Ordered || this instanceof Checking || this instanceof Queued || this instanceof Linking;
    }

    default boolean isOver() {
        return this instanceof Left || this instanceof Stays;
    }
}
