package dev.holdfast.console.history;

import dev.holdfast.view.output.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** A value that is worked out in the {@link FoldQueue} while pages show the one before it. Only a look starts work. */
final class Aside<T> {

    static final String READING = "Reading the journal…";

    /** A burst of decisions is read in one go. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

    private final FoldQueue queue;
    private Known<T> known = new Known<>(null, null, null, "");
    private Instant notBefore = Instant.MIN;
    private boolean queued;

    /**
     * The newest result.
     *
     * @param value null before the first
     * @param version what it was worked out for
     * @param at when it was asked for
     * @param problem why the last try failed; empty if it did not
     */
    record Known<T>(T value, Object version, Instant at, String problem) {

        /** What to say while the value is missing or out of date. */
        String note() {
            return problem.isEmpty() ? READING : "Cannot read the journal: " + Wording.here(problem);
        }
    }

    Aside(FoldQueue queue) {
        this.queue = queue;
    }

    synchronized Known<T> known() {
        return known;
    }

    /**
     * Returns what is known, and starts work if that is of another version.
     *
     * @param work gets the value before, or null
     */
    synchronized Known<T> look(Instant now, Object version, UnaryOperator<T> work) {
        // A clock that was set back must not make the pause longer.
        boolean pauses =
                now.isBefore(notBefore) && !now.plus(PAUSE_AFTER_FAILURE).isBefore(notBefore);
        if (!queued && !pauses && !Objects.equals(version, known.version())) {
            Known<T> before = known;
            queued = queue.offer(() -> run(now, version, before, work));
        }
        return known;
    }

    private void run(Instant now, Object version, Known<T> before, UnaryOperator<T> work) {
        try {
            done(new Known<>(work.apply(before.value()), version, now, ""), now.plus(PAUSE));
        } catch (RuntimeException failed) {
            String problem = FoldQueue.masked(failed).getMessage();
            done(new Known<>(before.value(), null, before.at(), problem), now.plus(PAUSE_AFTER_FAILURE));
        }
    }

    private synchronized void done(Known<T> result, Instant next) {
        known = result;
        notBefore = next;
        queued = false;
    }
}
