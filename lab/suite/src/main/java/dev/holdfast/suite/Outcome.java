package dev.holdfast.suite;

/** How a run of a unit ended. A unit that skipped only what cannot be had here has passed. */
enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
}
