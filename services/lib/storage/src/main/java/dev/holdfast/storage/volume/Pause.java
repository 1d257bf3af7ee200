package dev.holdfast.storage.volume;

import java.io.IOException;
import java.time.Duration;

/** How the driver makes a guest stand still; the guard does it. */
@FunctionalInterface
public interface Pause {

    /** A guest that does not run needs no pause. */
    Pause NOT_RUNNING = new NotRunning(() -> true);

    /** @param afterReading says whether what was read is to be kept */
    record NotRunning(Held afterReading) implements Pause {

        @Override
        public Held hold(Duration atMost) {
            return afterReading;
        }

        @Override
        public Held hold(Duration atMost, Moment moment) throws IOException {
            moment.wantsStandStill();
            return afterReading;
        }
    }

    /**
     * Called right before {@link #hold}, for what has to be done while the guest still runs; what it takes is no part of
     * the pause.
     *
     * @throws IOException if there is to be no snapshot
     */
    default void before() throws IOException {}

    /**
     * Returns once every process of the guest stands still.
     *
     * @param atMost after this long the guest may be let go on its own
     * @throws IOException if the guest cannot be made to stand still; it then runs
     */
    Held hold(Duration atMost) throws IOException;

    /**
     * Like {@link #hold(Duration)}, for a guest that may not have to stand still.
     *
     * @param moment happens while the guest runs, as late as possible
     */
    default Held hold(Duration atMost, Moment moment) throws IOException {
        return moment.wantsStandStill() ? hold(atMost) : () -> true;
    }

    /** What is to happen between all that comes before a snapshot and all that comes after it. */
    @FunctionalInterface
    interface Moment {

        /** @return whether the guest has to stand still after it */
        boolean wantsStandStill() throws IOException;
    }

    /** A guest that stands still. */
    @FunctionalInterface
    interface Held {

        /**
         * Lets the guest run again, at once. Called exactly once, whatever happened.
         *
         * @return whether it stood still without a break until now; if not, what was read is worth nothing
         * @throws IOException if it is not known whether the guest runs again
         */
        boolean release() throws IOException;
    }
}
