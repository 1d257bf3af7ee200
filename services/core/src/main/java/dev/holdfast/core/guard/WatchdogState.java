package dev.holdfast.core.guard;

/**
 * What the log knows about the watchdog device of a node.
 *
 * @param verdict result of the last test; null if there was none
 */
public record WatchdogState(WatchdogVerdict verdict) {
}
