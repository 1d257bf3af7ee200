package dev.holdfast.core.probe;

import java.time.Duration;

/** What one probe found. */
public sealed interface ProbeResult {

    /** The real service answered, {@code latency} after the probe began. */
    record Answering(Duration latency) implements ProbeResult {
    }

    /** It did not, and a restart would not help: the guest is alive and refuses, or the node cannot ask it. */
    record Refusing(String reason) implements ProbeResult {
    }

    /**
     * It is silent, or says that it is not well.
     *
     * @param reason one line for people
     * @param waitedPart the part of its time, from 0 to 1, in which the probe's own program waited for a processor or a disk
     */
    record Failing(String reason, double waitedPart) implements ProbeResult {
        public Failing(String reason) {
            this(reason, 0);
        }
    }
}
