package dev.holdfast.simulator.invariant;

import java.util.Arrays;

/** Nothing that the cluster meets is more than its own code can take. */
public final class NothingFails extends Invariant {

    @Override
    public String sentence() {
        return "every event can be applied to the state it was decided in, and no part of the product fails";
    }

    /** What ended the run instead of an answer. */
    public static Violation violatedBy(RuntimeException failed) {
        String place = Arrays.stream(failed.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.holdfast."))
                .findFirst()
                .map(frame -> " at " + frame)
                .orElse("");
        return new Violation("NothingFails", failed + place);
    }
}
