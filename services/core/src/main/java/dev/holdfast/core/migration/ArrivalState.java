package dev.holdfast.core.migration;

import java.time.Duration;

/** Where the target of a live migration stands. {@link ArrivalSteps} has the transitions. */
public sealed interface ArrivalState {
    /** The source has opened the channel. It waits until its own reading of the log shows the migration. */
    record Asked(Duration since) implements ArrivalState {}

    /** It makes a live volume of the last snapshot and the mirror. */
    record Preparing() implements ArrivalState {}

    /** It waits for the order to start. */
    record Prepared(Duration since) implements ArrivalState {}

    /** It waits for its QEMU. */
    record Starting(Duration since) implements ArrivalState {}

    /** It makes the mirror to the source. */
    record Linking() implements ArrivalState {}

    /** The memory is on its way. */
    record Loading() implements ArrivalState {}

    /** The machine is complete and paused. It waits for the source's word. */
    record Loaded() implements ArrivalState {}

    /** It has that word. */
    record Resuming() implements ArrivalState {}

    /** The end: the machine runs here. */
    record Running() implements ArrivalState {}

    /** The end of a failure. The run's mirror then reports what has become of the machine. */
    record Refused(String reason) implements ArrivalState {}

    default boolean isOver() {
        return this instanceof Running || this instanceof Refused;
    }
}
