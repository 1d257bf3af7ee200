package dev.holdfast.core.promise;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * What a voter's guard says of another node's guard.
 *
 * @param promised whether it withholds its word for a fence. If not, it releases the node
 * @param unheard for how long that guard has not asked, up to an hour; zero while it asks
 * @param services as its last ask said
 * @param incarnation of its last ask; null while its heartbeats tell the same
 * @param clock its witness clock at that ask; null as the incarnation is
 */
public record HeardGuard(
        boolean promised, Duration unheard, ServicesState services, Incarnation incarnation, Duration clock) {
    public boolean isHeard() {
        return unheard.isZero();
    }
}
