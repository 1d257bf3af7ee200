package dev.holdfast.cluster.node;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What the records of {@code cluster.state} before an offset come to. Whoever reads on from there has the present state.
 *
 * @param entities by their keys
 * @param publishedAt of the last of these records
 */
@NullMarked
public record StatePrefix(Map<String, Record> entities, long nextOffset, Instant publishedAt) {}
