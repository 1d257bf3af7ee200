package dev.holdfast.core.event;

import dev.holdfast.core.guard.WatchdogVerdict;
import dev.holdfast.core.node.Incarnation;

/** A decision about the watchdog device of a node. */
public sealed interface WatchdogEvent extends NodeEvent {

    /**
     * The node is to stop feeding its watchdog device and go on sending heartbeats.
     *
     * @param node the node that is tested
     * @param incarnation its incarnation
     * @param commandId id of the command that asked for it
     */
    record WatchdogTestBegun(String node, Incarnation incarnation, String commandId) implements WatchdogEvent {

        @Override
        public String summary() {
            return "test of the watchdog of " + node + " begins";
        }
    }

    /**
     * The test of a watchdog device is over.
     *
     * @param node the node that was tested
     * @param commandId id of the command that asked for it
     * @param verdict what it showed
     */
    record WatchdogJudged(String node, String commandId, WatchdogVerdict verdict) implements WatchdogEvent {

        @Override
        public String summary() {
            return "watchdog of " + node + ": " + verdict.result();
        }
    }
}
