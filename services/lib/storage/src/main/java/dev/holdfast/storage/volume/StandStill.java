package dev.holdfast.storage.volume;

import dev.holdfast.storage.volume.SnapshotOutcome.Reason;
import java.io.IOException;
import java.time.Duration;

/** The part of a snapshot during which the guest stands still: never longer than allowed, and always let go. */
public final class StandStill {

    private final Steps steps;
    private Duration lasted = Duration.ZERO;

    public StandStill(Steps steps) {
        this.steps = steps;
    }

    /** What is read while the guest stands still; a loop in it asks the limit at each turn. */
    @FunctionalInterface
    public interface Reading<T> {
        T read(PauseLimit limit) throws IOException;
    }

    /** What is done while the guest runs. */
    @FunctionalInterface
    public interface Beside<T> {
        T read() throws IOException;
    }

    private static final class Moment<T> implements Pause.Moment {

        private final Beside<T> beside;
        private final Duration maxPause;
        private T answer;
        private IOException failure;
        private PauseLimit limit;

        Moment(Beside<T> beside, Duration maxPause) {
            this.beside = beside;
            this.maxPause = maxPause;
        }

        @Override
        public boolean wantsStandStill() throws IOException {
            try {
                answer = beside.read();
            } catch (IOException failed) {
                failure = failed;
                throw failed;
            }
            limit = PauseLimit.startingNow(maxPause);
            return answer == null;
        }
    }

    /** How long the guest stood still, from the request until it ran again; zero if it was never paused. */
    public Duration lasted() {
        return lasted;
    }

    /**
     * @throws PauseFailed if the guest did not stand still, or not until the end: what was read is worth nothing
     * @throws PauseTooLong if it took too long
     */
    public <T> T read(Pause pause, Duration maxPause, Reading<T> reading) throws IOException {
        return read(pause, maxPause, () -> null, reading);
    }

    /**
     * The same for a guest that may not have to stand still.
     *
     * @param beside done while the guest runs, as late as possible; if it answers null the guest stands still for the reading
     * @throws IOException also what {@code beside} throws
     */
    public <T> T read(Pause pause, Duration maxPause, Beside<T> beside, Reading<T> reading) throws IOException {
        prepare(pause);
        Moment<T> moment = new Moment<>(beside, maxPause);
        Pause.Held held = hold(pause, maxPause, moment);
        boolean intact;
        T read = moment.answer;
        try {
            steps.reached(Steps.Step.GUEST_PAUSED);
            if (read == null) {
                read = reading.read(moment.limit);
                moment.limit.check();
            }
        } finally {
            intact = release(held);
            lasted = moment.answer == null ? moment.limit.elapsed() : Duration.ZERO;
        }
        if (!intact) {
            throw new PauseFailed(Reason.PAUSE_BROKEN, "the guest ran again before it was read to the end");
        }
        return read;
    }

    private static void prepare(Pause pause) throws PauseFailed {
        try {
            pause.before();
        } catch (IOException e) {
            throw new PauseFailed(Reason.CANNOT_PAUSE, "the guest could not be frozen: " + e.getMessage());
        }
    }

    private static Pause.Held hold(Pause pause, Duration maxPause, Moment<?> moment) throws IOException {
        try {
            return pause.hold(maxPause, moment);
        } catch (IOException e) {
            if (moment.failure != null) {
                throw moment.failure;
            }
            throw new PauseFailed(Reason.CANNOT_PAUSE, "the guest could not be paused: " + e.getMessage());
        }
    }

    private static boolean release(Pause.Held held) {
        try {
            return held.release();
        } catch (IOException e) {
            // The guard lets a guest go by itself; what matters here is that nobody knows when.
            return false;
        }
    }
}
