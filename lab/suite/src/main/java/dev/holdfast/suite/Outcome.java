package dev.holdfast.suite;

/** How a run of a unit ended. A unit that skipped only what cannot be had here has passed, if another of its tests did. */
enum Outcome {
    PASSED,
    FAILED,
    SKIPPED,
    /** No test ran, and nothing can be done about that on this host. */
    UNTESTED
}
