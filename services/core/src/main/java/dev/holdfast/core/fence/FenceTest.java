package dev.holdfast.core.fence;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.time.Instant;

/**
 * A test of a level that is under way.
 *
 * @param commandId id of the command that asked for it
 * @param level name of the level
 * @param at the wall clock of that command
 * @param incarnation the incarnation that is to lose its power
 * @param stage how far it has come
 * @param since log time at which that stage began
 * @param failure why it has failed, while the power is switched on again; null if it has not
 */
public record FenceTest(
        String commandId,
        String level,
        Instant at,
        Incarnation incarnation,
        FenceTestStage stage,
        Duration since,
        String failure) {

    /** The test in its next stage. */
    public FenceTest advanced(FenceTestStage next, Duration now, String nextFailure) {
        return new FenceTest(commandId, level, at, incarnation, next, now, nextFailure);
    }
}
