package dev.holdfast.core.promise;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * A guard asks a voter's guard for a promise (rule V1). The answer repeats the ask.
 *
 * @param sentAt the asking guard's lease clock, from which the answer counts
 * @param span see {@link PromiseTimes}
 * @param duration see {@link PromiseTimes}
 * @param clock the witness clock of that incarnation, by which a loss of data is stated
 * @param withoutLog whether the log has stopped acknowledging the node's heartbeats
 */
public record Ask(
        Incarnation incarnation,
        Duration sentAt,
        Duration span,
        Duration duration,
        Duration clock,
        ServicesState services,
        boolean withoutLog) {}
