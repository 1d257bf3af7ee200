package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.storage.ReplicationCommands;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;

/** Orders a node to start a guest: after a stop, or as the receiving end of a live migration. */
public final class StartOrders {

    private StartOrders() {}

    /** Orders the start, and that its replication stays paused if it is: before the first snapshot is due. */
    public static void order(Turn turn, GuestState guest, Runner runner, boolean newVolume) {
        order(turn, guest, runner, newVolume, null);
    }

    public static void order(Turn turn, GuestState guest, Runner runner, boolean newVolume, Runner incoming) {
        turn.decide(
                Rule.R8_POSSIBLE_RUNNERS,
                new GuestEvent.StartGuest(
                        guest.name(),
                        runner.epoch(),
                        runner.node(),
                        runner.incarnation(),
                        newVolume,
                        guest.spec(),
                        guest.replacement(),
                        guest.generationId(),
                        incoming));
        if (guest.replication().isPaused()) {
            ReplicationCommands.hold(turn, guest, runner, true);
        }
    }
}
