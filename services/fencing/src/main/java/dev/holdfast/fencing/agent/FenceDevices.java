package dev.holdfast.fencing.agent;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps.Action;
import java.util.Optional;

/** The BMCs and PDUs as a node reaches them. Each call ends within the level's time limit, or at once when interrupted. */
public interface FenceDevices {

    /** Runs the level's agent once, for one outlet. */
    AgentAnswer ask(FenceLevel level, Action action, String outlet) throws InterruptedException;

    /** The GUID that the level's BMC names, as 32 hexadecimal digits; empty if it names none, or is no BMC. */
    Optional<String> machine(FenceLevel level) throws InterruptedException;

    /** The same of the BMC in this machine, for comparison with that level. */
    Optional<String> ownMachine(FenceLevel level) throws InterruptedException;
}
