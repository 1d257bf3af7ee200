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

    /** It is silent, or says that it is not well; {@code reason} is one line for people. */
    record Failing(String reason) implements ProbeResult {
    }
}
