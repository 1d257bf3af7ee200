package dev.holdfast.core.alert;

import java.time.Duration;
import java.util.List;

/**
 * Something that is wrong, or was a short time ago. Times are those of the {@code AlertClock}.
 *
 * <pre>
 * WATCHED --lasts--> OPEN --message--> TOLD --well for the settling time--> OVER --message--> forgotten
 * WATCHED, OPEN --well for the settling time--> forgotten;  OVER --wrong again--> TOLD
 * </pre>
 *
 * @param since when it began; pauses before it was opened are left out
 * @param wellSince since when it is gone; null if it is there now
 * @param says what was wrong when it was opened; empty before
 * @param lostGuests guests that were lost with the node, until a message says where they run now
 * @param lostAt when they were lost; null if there are none
 */
public record Trouble(
        TroubleId id,
        Stage stage,
        Duration since,
        Duration wellSince,
        String says,
        List<String> lostGuests,
        Duration lostAt) {

    /** How far it has come. */
    public enum Stage {
        WATCHED,
        OPEN,
        TOLD,
        OVER
    }

    public Trouble {
        lostGuests = List.copyOf(lostGuests);
    }

    public static Trouble watched(TroubleId id, Duration now) {
        return new Trouble(id, Stage.WATCHED, now, null, "", List.of(), null);
    }

    /** Whether it was opened and is not closed yet. */
    public boolean isOpen() {
        return stage == Stage.OPEN || stage == Stage.TOLD;
    }

    /** People who were not told that it is over need not be told that it is back. */
    public Trouble opened(String what) {
        return new Trouble(
                id, stage == Stage.OVER ? Stage.TOLD : Stage.OPEN, since, wellSince, what, lostGuests, lostAt);
    }

    public Trouble with(Stage next) {
        return new Trouble(id, next, since, wellSince, says, lostGuests, lostAt);
    }

    public Trouble withTimes(Duration began, Duration gone) {
        return new Trouble(id, stage, began, gone, says, lostGuests, lostAt);
    }

    public Trouble withLost(List<String> guests, Duration at) {
        return new Trouble(id, stage, since, wellSince, says, guests, at);
    }
}
