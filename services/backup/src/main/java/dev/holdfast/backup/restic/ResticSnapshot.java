package dev.holdfast.backup.restic;

import java.time.Instant;
import java.util.List;

/**
 * A snapshot as a repository lists it. Whoever made it chose its time, host and tags.
 *
 * @param id 64 hex digits
 */
public record ResticSnapshot(String id, Instant time, String host, List<String> tags) {}
