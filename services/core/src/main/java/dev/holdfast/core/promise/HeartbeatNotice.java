package dev.holdfast.core.promise;

import java.time.Duration;

/**
 * What a node tells its guard before it sends a heartbeat.
 *
 * @param seq the number of that heartbeat
 * @param ackedSeq the newest heartbeat of this process that the log has acknowledged; 0 before the first
 * @param lease the lease that the heartbeat names
 * @param times those of the timing that it names
 */
public record HeartbeatNotice(long seq, long ackedSeq, Duration lease, PromiseTimes times) {}
