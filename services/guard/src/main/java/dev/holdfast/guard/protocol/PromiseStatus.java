package dev.holdfast.guard.protocol;

import dev.holdfast.core.promise.GuardReport;
import java.time.Duration;

/**
 * The lease of a guard that exchanges promises.
 *
 * @param report what a heartbeat says for it
 * @param left the time until it kills the guests, unless something renews the lease; zero unless it is armed
 * @param unacknowledged the time since the newest acknowledged heartbeat was sent; zero unless it is armed
 * @param onPromises whether its guests run on promises alone
 */
public record PromiseStatus(GuardReport report, Duration left, Duration unacknowledged, boolean onPromises) {}
