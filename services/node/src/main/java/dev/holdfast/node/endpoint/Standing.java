package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.node.DecisionWatch;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How the node stands, for what asks whether to restart it (live) and whether it can do its work now (ready).
 *
 * <p>A node without a lease is live: it may be cut off, or wait for the other nodes, and a restart helps against neither.
 *
 * @param refusal why it must not begin an incarnation; empty if it may
 * @param noLease as {@link OwnLease#whyNoGuests}
 * @param idle a service of this process that works for no incarnation; empty if all do
 * @param lag records of the log that it has not read yet; empty if that is not known
 * @param agentBroken its agent has ended by itself
 * @param readerStuck what reads the log's decisions has not come round
 */
record Standing(
        Optional<String> refusal, Optional<String> noLease, Optional<String> idle, OptionalLong lag, boolean agentBroken,
        boolean readerStuck) {

    /** Why only a restart can help; empty while it is live. */
    Optional<String> whyNotLive() {
        if (agentBroken) {
            return Optional.of("its agent stopped unexpectedly: restart the node");
        }
        return readerStuck
                ? Optional.of("it has not read the log for " + DecisionWatch.STUCK.toSeconds() + " s")
                : Optional.empty();
    }

    /** Why no guest can be started here now, or this node does not know what was decided; empty if it is ready. */
    Optional<String> whyNotReady() {
        if (refusal.isPresent()) {
            return Optional.of("it cannot start yet: " + refusal.get());
        }
        if (whyNotLive().isPresent()) {
            return whyNotLive();
        }
        if (noLease.isPresent()) {
            return Optional.of("it " + noLease.get());
        }
        if (idle.isPresent()) {
            return Optional.of("its " + idle.get() + " waits for an incarnation");
        }
        if (lag.isEmpty()) {
            return Optional.of("its position in the log is unknown");
        }
        return lag.getAsLong() > DecisionWatch.CAUGHT_UP
                ? Optional.of("it is " + lag.getAsLong() + " records behind the log")
                : Optional.empty();
    }
}
