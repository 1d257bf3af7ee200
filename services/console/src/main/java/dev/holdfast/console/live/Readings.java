package dev.holdfast.console.live;

/** Where pages learn the present state of a cluster. */
public interface Readings {

    /** Answers from memory, at once, to any thread. */
    Reading now();
}
