package dev.holdfast.core.fence;

import java.time.Duration;
import java.time.Instant;

/**
 * What one node last read of a level.
 *
 * @param power what the device said
 * @param machine the GUID that the BMC names; null if it names none
 * @param took how long the reading took
 * @param detail what went wrong, without secrets; empty if nothing did
 * @param at the reader's wall clock, for people
 * @param loggedAt log time at which it was filed
 */
public record LevelReading(Power power, String machine, Duration took, String detail, Instant at, Duration loggedAt) {}
