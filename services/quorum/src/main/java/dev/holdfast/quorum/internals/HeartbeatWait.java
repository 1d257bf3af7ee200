package dev.holdfast.quorum.internals;

import org.apache.kafka.clients.consumer.internals.HeartbeatRequestState;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * How long the group's member waits for its next heartbeat to the coordinator. Kafka 4.4 says "not at all" once the interval is over,
 * even while the last heartbeat has no answer and no other can be sent. Two threads then spin until that request times out.
 */
final class HeartbeatWait extends HeartbeatRequestState {
    private static final double JITTER = 0.2;

    HeartbeatWait(Time time, long backoffMs, long maxBackoffMs) {
        // The coordinator's first answer names the interval.
        super(new LogContext(), time, 0, backoffMs, maxBackoffMs, JITTER);
    }

    /** The answer wakes the network thread, so the wait delays no heartbeat. */
    @Override
    public long timeToNextHeartbeatMs(long nowMs) {
        long waitMs = super.timeToNextHeartbeatMs(nowMs);
        return waitMs == 0 && requestInFlight() ? retryBackoffMs() : waitMs;
    }
}
