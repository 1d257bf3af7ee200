package dev.holdfast.core.roles;

import java.time.Duration;

/**
 * The pause after a move of a role.
 *
 * @param until log time before which no move begins
 * @param misses moves in a row that missed their aim; each doubles the pause
 */
public record RoleRest(Duration until, int misses) {

    public static final RoleRest NONE = new RoleRest(Duration.ZERO, 0);

    /** The longest pause is 128 times the shortest, about 21 hours. */
    private static final int MOST_MISSES = 7;

    /** After a move that ended now. */
    public RoleRest after(boolean moved, Duration now) {
        int missed = moved ? 0 : Math.min(misses + 1, MOST_MISSES);
        return new RoleRest(now.plus(RoleState.CALM.multipliedBy(1L << missed)), missed);
    }
}
