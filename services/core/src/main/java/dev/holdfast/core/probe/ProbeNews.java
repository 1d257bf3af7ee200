package dev.holdfast.core.probe;

import java.time.Duration;

/** A change that others want to know: one per transition, not one per probe. */
public sealed interface ProbeNews {

    /**
     * The guest answers, for the first time since its start or again.
     *
     * @param latency    of the answering probe
     * @param sinceStart from the guest's start, less the time it was paused
     */
    record Answers(Duration latency, Duration sinceStart) implements ProbeNews {
    }

    /** The guest is alive and refuses the probe, or the node cannot ask it. */
    record Refuses(String reason) implements ProbeNews {
    }

    /** The machine is silent, and has time while it works its disks. */
    record Works(String detail) implements ProbeNews {
    }

    /** The machine was reset, and has as long as after a start. */
    record Reboots(String detail) implements ProbeNews {
    }

    /** The guest is down; {@code reason} is one line. */
    record Down(String reason) implements ProbeNews {
    }
}
