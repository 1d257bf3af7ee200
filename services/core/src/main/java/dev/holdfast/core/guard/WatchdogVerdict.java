package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;

/**
 * What the test of a watchdog device showed.
 *
 * @param device the device, as heartbeats name it in guardKind
 * @param incarnation the incarnation that was tested, which tells the machine
 * @param passed whether the machine was reset in time
 * @param result what was seen, for people
 */
public record WatchdogVerdict(String device, Incarnation incarnation, boolean passed, String result) {}
