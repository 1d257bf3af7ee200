/**
 * Takes each guest towards the state that was asked for. Begin at {@code NextStep}, which chooses the one next step of
 * a guest: a stop, a start, a move, or the promotion of a copy after a failure. {@code Agenda} says which guests are
 * looked at, and {@code core.decide.placement} which nodes may take them.
 */
package dev.holdfast.core.decide.start;
