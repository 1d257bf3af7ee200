package dev.holdfast.core.agent;

import java.time.Duration;

/** The pause before a node's next incarnation or process. It doubles from 1 to 30 s while they keep ending early. */
public final class RestartPause {

    /** A log that does not answer yet is no lapse, and a node that comes back late may be fenced meanwhile. */
    public static final Duration NOT_READY = Duration.ofMillis(250);

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration STABLE = Duration.ofSeconds(60);

    private Duration next = FIRST;

    /** The pause after an incarnation that lasted that long. */
    public Duration afterEnd(Duration lasted) {
        startOverIfStable(lasted);
        Duration pause = next;
        Duration doubled = pause.multipliedBy(2);
        next = doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
        return pause;
    }

    /** The pause after an attempt to begin that failed after that long. */
    public Duration afterFailedAttempt(Duration lasted) {
        startOverIfStable(lasted);
        return NOT_READY;
    }

    private void startOverIfStable(Duration lasted) {
        if (lasted.compareTo(STABLE) > 0) {
            next = FIRST;
        }
    }
}
