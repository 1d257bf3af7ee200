package dev.holdfast.core.guard;

/**
 * What the test of a watchdog device showed.
 *
 * @param device the device, as heartbeats name it in guardKind
 * @param passed whether the machine was reset in time
 * @param result what was seen, for people
 */
public record WatchdogVerdict(String device, boolean passed, String result) {
}
