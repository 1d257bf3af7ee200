package dev.holdfast.setup.join;

import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.function.Consumer;

/** Waits for nodes that have just been started. Their brokers may drop a request while they still elect leaders. */
public final class Startup {

    private static final int TRIES = 8;

    private Startup() {}

    /** @param step is given the time that is left; it is repeated if it fails early */
    public static void await(Duration within, Consumer<Duration> step) {
        long end = System.nanoTime() + within.toNanos();
        for (int tried = 1; ; tried++) {
            try {
                step.accept(Duration.ofNanos(end - System.nanoTime()));
                return;
            } catch (Failure failure) {
                if (tried == TRIES || end - System.nanoTime() <= 0) {
                    throw failure;
                }
            }
        }
    }
}
