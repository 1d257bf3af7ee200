package dev.holdfast.core.guard;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * When the supervisor kills a process that hangs in its start, while an armed guard waits for it (rule R5).
 *
 * @param since when the process began, or last answered
 * @param kills how many were killed in a row. Each doubles the time, because a start may rightly be slow
 */
@NullMarked
public record StartTimeout(Duration since, int kills) {

    public static final Duration FIRST = Duration.ofSeconds(40);
    private static final int MOST_DOUBLINGS = 4;

    /** The guard waits for no process. */
    public static StartTimeout idle(Duration now) {
        return new StartTimeout(now, 0);
    }

    /** Another process has begun, or this one has answered. */
    public StartTimeout renewed(Duration now) {
        return new StartTimeout(now, kills);
    }

    public StartTimeout afterKill(Duration now) {
        return new StartTimeout(now, kills + 1);
    }

    public Duration length() {
        return FIRST.multipliedBy(1L << Math.min(kills, MOST_DOUBLINGS));
    }

    public boolean isOver(Duration now) {
        return now.minus(since).compareTo(length()) >= 0;
    }
}
