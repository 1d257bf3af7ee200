package dev.holdfast.core.promise;

import java.time.Duration;

/**
 * What a guard has promised one other node (rules V2 and V4). Times are on the guard's witness clock.
 *
 * <pre>
 * state     | ask                  | heartbeat before the end      | heartbeat after the end
 * released  | notes the end        | named                         | released
 * named     | notes the end        | confirmed once acknowledged   | released
 * confirmed | notes the end; "yes" | confirmed                     | released
 * </pre>
 *
 * So the guard says "yes" only while its newest acknowledged heartbeat, and every later one, names the node as promised.
 *
 * @param until when the newest promise that was asked for ends
 * @param namedSince the heartbeat from which on all have named the node; 0 if the last one released it
 * @param confirmed whether the log has acknowledged one of those
 */
public record Promise(Duration until, long namedSince, boolean confirmed) {
    public static final Promise NONE = new Promise(Duration.ZERO, 0, false);

    /** The node asks. The guard answers "yes" only if the promise is {@link #confirmed}. */
    public Promise asked(Duration duration, Duration now) {
        Duration end = now.plus(duration);
        return end.compareTo(until) > 0 ? new Promise(end, namedSince, confirmed) : this;
    }

    /** The promise as the heartbeat with that number states it. */
    public Promise beforeHeartbeat(long seq, long ackedSeq, Duration now) {
        if (isOver(now)) {
            return NONE;
        }
        long since = isNamed() ? namedSince : seq;
        return new Promise(until, since, confirmed || ackedSeq >= since);
    }

    /** Heartbeats are counted anew, and none of the new incarnation has named the node yet. */
    public Promise inNewIncarnation() {
        return new Promise(until, 0, false);
    }

    public boolean isNamed() {
        return namedSince > 0;
    }

    public boolean isOver(Duration now) {
        return now.compareTo(until) >= 0;
    }
}
