package dev.holdfast.backup.thin;

import java.time.Instant;

/**
 * A snapshot at the target.
 *
 * @param at when its file was written, by the target's clock. A client can neither set this time nor write the file again
 */
public record Arrival(String id, Instant at) {}
