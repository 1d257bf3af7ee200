package dev.holdfast.setup.join;

import java.util.Map;

/** This machine or another one, as far as setting it up goes. */
public interface Machine {

    /** @throws Failure with the remedy if the step fails, or if the machine is gone */
    Map<String, String> perform(Step step, Map<String, String> request);
}
