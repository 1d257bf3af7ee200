package dev.holdfast.core.event;

import dev.holdfast.core.guard.WatchdogTrial;
import dev.holdfast.core.guard.WatchdogVerdict;
import dev.holdfast.core.node.Incarnation;

/** A decision about the watchdog device of a node. */
public sealed interface WatchdogEvent extends NodeEvent {

    /**
     * A step of the test begins: guests move away, or the node stops feeding the device and goes on sending heartbeats.
     *
     * @param node the node that is tested
     * @param trial the test, at that step
     */
    record WatchdogTestBegun(String node, WatchdogTrial trial) implements WatchdogEvent {

        /** Whether that incarnation of the node is to stop feeding now. */
        public boolean stopsFeeding(Incarnation incarnation) {
            return trial.ordered() && trial.incarnation().equals(incarnation);
        }

        @Override
        public String summary() {
            return "test of the watchdog of " + node + ": "
                    + (trial.ordered() ? "it stops feeding " + trial.device() : "guests move away");
        }
    }

    /**
     * The test of a watchdog device is over.
     *
     * @param node the node that was tested
     * @param commandId id of the command that asked for it
     * @param verdict what it showed; null if it showed nothing
     * @param abandoned why it showed nothing; null if there is a verdict
     */
    record WatchdogJudged(String node, String commandId, WatchdogVerdict verdict, String abandoned)
            implements WatchdogEvent {

        @Override
        public String summary() {
            return verdict == null
                    ? "test of the watchdog of " + node + " has no result: " + abandoned
                    : "watchdog of " + node + (verdict.passed() ? " passed: " : " is refused: ") + verdict.result();
        }
    }
}
