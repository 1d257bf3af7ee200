package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * A test of a watchdog device that is under way.
 *
 * @param commandId id of the command that asked for it
 * @param device the device, as heartbeats name it in guardKind
 * @param incarnation the incarnation that is tested
 * @param ownsMaintenance whether the test began the maintenance of the node, and so will end it
 * @param ordered whether the node is to stop feeding; before that its guests move away
 * @param since log time at which this step began
 * @param unfed what was heard since the node stopped feeding; null before that
 */
public record WatchdogTrial(
        String commandId,
        String device,
        Incarnation incarnation,
        boolean ownsMaintenance,
        boolean ordered,
        Duration since,
        UnfedBeats unfed) {

    /** The test at its second step. */
    public WatchdogTrial orderedAt(Duration now) {
        return new WatchdogTrial(commandId, device, incarnation, ownsMaintenance, true, now, null);
    }

    /** The test after one more heartbeat that says the device is not fed. */
    public WatchdogTrial heard(Duration sentAt, Duration wd) {
        UnfedBeats next =
                unfed == null ? new UnfedBeats(sentAt, sentAt, wd) : new UnfedBeats(unfed.first(), sentAt, unfed.wd());
        return new WatchdogTrial(commandId, device, incarnation, ownsMaintenance, ordered, since, next);
    }
}
