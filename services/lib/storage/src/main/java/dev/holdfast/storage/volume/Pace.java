package dev.holdfast.storage.volume;

/** Sets the speed of a scrub, which holds no lock while it calls this. */
@FunctionalInterface
public interface Pace {
    Pace NONE = _ -> {};

    /**
     * Told after each read, and returns when the next may begin.
     *
     * @throws java.util.concurrent.CancellationException to end the scrub; its next run goes on from there
     */
    void read(long bytes);
}
