package dev.holdfast.recovery;

import java.time.Duration;

/**
 * Whether the log refuses recovery its orders while it takes the node's heartbeats. Such a node would look well and carry out nothing.
 * A log that refuses the whole node does not count.
 */
final class OrderRefusals {
    private static final Duration BORNE_FOR = Duration.ofMinutes(1);
    /** Between two refusals a poll may return nothing. */
    private static final Duration OVER_AFTER = Duration.ofSeconds(10);

    /** Null while orders can be read. */
    private Duration since;

    private Duration last;

    void refused(boolean onPromises, Duration now) {
        // Once it lasts, the node sends no heartbeats, and so is on promises because of it.
        if (!lasts(now) && (onPromises || isOver(now))) {
            since = onPromises ? null : now;
        }
        last = now;
    }

    boolean lasts(Duration now) {
        return !isOver(now) && now.minus(since).compareTo(BORNE_FOR) > 0;
    }

    private boolean isOver(Duration now) {
        return since == null || now.minus(last).compareTo(OVER_AFTER) > 0;
    }
}
