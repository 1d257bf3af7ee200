package dev.holdfast.guard.client;

import java.time.Duration;

/**
 * Notes in a {@link PauseLog} when a machine's writes wait for its mirror, the log or the relay. That has no limit.
 *
 * <p>Writes also wait when this process dies or stands still, and then nobody could note it. So while they pass, the pause is noted
 * a moment ahead, and put off again and again. For one thread.
 */
public final class WritePause {

    private static final Duration AHEAD = Duration.ofSeconds(3);
    private static final long NEVER = Long.MAX_VALUE;
    private static final int OPEN_SLOT = PauseLog.FIRST_FREE_SLOT;
    private static final int ENDED_SLOT = OPEN_SLOT + 1;

    private final PauseLog log;
    private long begins;

    /** Goes on with the pause that an earlier process has left. */
    public WritePause(PauseLog log) {
        this.log = log;
        this.begins = log.spans().stream()
                .filter(span -> span.until() == NEVER)
                .mapToLong(PauseLog.Span::from)
                .findFirst()
                .orElse(NEVER);
    }

    /** Writes wait now. */
    public void begin() {
        beginAt(Math.min(begins, System.nanoTime()));
    }

    /** Writes pass through this process. To be called each second. */
    public void putOff() {
        endAndBeginAt(System.nanoTime() + AHEAD.toNanos());
    }

    /** Writes do not depend on this process, or their wait is no excuse for a silence. */
    public void end() {
        endAndBeginAt(NEVER);
    }

    private void endAndBeginAt(long next) {
        long now = System.nanoTime();
        if (begins < now) {
            log.write(ENDED_SLOT, new PauseLog.Span(begins, now));
        }
        beginAt(next);
    }

    private void beginAt(long next) {
        if (next != begins) {
            begins = next;
            log.write(OPEN_SLOT, new PauseLog.Span(begins, NEVER));
        }
    }
}
