/**
 * Judges the copies of a volume on other nodes: which nodes keep one, how much data a start from one would lose, and
 * when an earlier copy has to do. The start from a copy is decided in {@code core.decide.start}.
 */
package dev.holdfast.core.decide.replica;
