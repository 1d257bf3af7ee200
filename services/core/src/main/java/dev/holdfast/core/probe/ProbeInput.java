package dev.holdfast.core.probe;

import java.time.Duration;

/** What can happen to a guest that is being probed. */
public sealed interface ProbeInput {

    /**
     * A probe has ended.
     *
     * @param weight the part of the probe's time in which neither Holdfast nor the host held the guest up, 0 to 1
     */
    record Probed(ProbeResult result, double weight) implements ProbeInput {
    }

    /** Holdfast or the host has held the guest up for so long since the probe before. */
    record Paused(Duration time) implements ProbeInput {
    }

    /** The virtual machine was reset. */
    record Reset() implements ProbeInput {
    }

    /** The virtual machine has read and written so many bytes since the last input of this kind. */
    record DiskWork(long bytes) implements ProbeInput {
    }
}
