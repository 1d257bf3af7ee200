package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import dev.holdfast.fencing.agent.AgentAnswer;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What this node reads of one level. Reading switches nothing.
 *
 * @param power on or off only if all outlets agree
 * @param machine the GUID that the BMC names; null if it names none
 * @param took how long the agent took, in whole milliseconds
 */
record LevelCheck(Power power, String machine, Duration took, String detail) {

    static LevelCheck ofOther(FenceDevices devices, FenceLevel level) throws InterruptedException {
        long begun = System.nanoTime();
        AgentAnswer answer = status(devices, level);
        Duration took = since(begun);
        String machine =
                answer.power() == Power.UNKNOWN ? null : devices.machine(level).orElse(null);
        return new LevelCheck(answer.power(), machine, took, answer.detail());
    }

    /** A node never cuts its own power. It only says which BMC is its own. */
    static LevelCheck ofOwn(FenceDevices devices, FenceLevel level) throws InterruptedException {
        long begun = System.nanoTime();
        String machine = devices.ownMachine(level).orElse(null);
        return new LevelCheck(Power.UNKNOWN, machine, since(begun), "");
    }

    private static AgentAnswer status(FenceDevices devices, FenceLevel level) throws InterruptedException {
        List<String> on = new ArrayList<>();
        List<String> off = new ArrayList<>();
        for (String outlet : LevelSteps.outlets(level)) {
            AgentAnswer answer = devices.ask(level, Action.STATUS, outlet);
            if (answer.power() == Power.UNKNOWN) {
                return outlet.isEmpty() ? answer : AgentAnswer.failed("outlet " + outlet + ": " + answer.detail());
            }
            (answer.power() == Power.ON ? on : off).add(outlet);
        }
        return on.isEmpty() || off.isEmpty()
                ? AgentAnswer.of(off.isEmpty() ? Power.ON : Power.OFF)
                : AgentAnswer.failed("outlet " + on.getFirst() + " is on, but outlet " + off.getFirst()
                        + " is off or does not exist");
    }

    private static Duration since(long nanos) {
        return Duration.ofMillis(Duration.ofNanos(System.nanoTime() - nanos).toMillis());
    }
}
