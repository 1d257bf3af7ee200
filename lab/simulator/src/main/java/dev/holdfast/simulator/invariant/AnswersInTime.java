package dev.holdfast.simulator.invariant;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.Collection;

/** With a majority at work every guest answers within the bound, or the log says what it waits for. */
public final class AnswersInTime extends Invariant {

    @Override
    public String sentence() {
        return "with a majority connected, every guest of a dead node answers within the bound, or says what it waits for";
    }

    /** Whether that guest is where it should be, or says why not. */
    public static boolean isWell(ClusterState state, GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            return !state.hasRules(RulesVersion.V3) || errored.stuck() != null || guest.removing() || !guest.runners().isEmpty()
                    || guest.requested() != RequestedState.STARTED || guest.spec().restart().retryError().isZero();
        }
        if (!guest.isWanted()) {
            return true;
        }
        boolean answers = guest.phase() instanceof GuestPhase.Running running && running.answering()
                && state.node(running.runner().node()).isLive();
        return answers || guest.waiting() != null && (guest.phase() instanceof GuestPhase.Idle || guest.phase() instanceof GuestPhase.Promoted);
    }

    @Override
    public void settled(ClusterState state, Collection<Run> running) {
        for (GuestState guest : state.guests().values()) {
            require(isWell(state, guest), guest.name() + " is " + guest.phase() + ", waits for " + guest.waiting()
                    + ", may run on " + guest.runners());
        }
    }

    @Override
    public void volume(VolumeChange change) {
        if (change instanceof VolumeChange.WritesHeld) {
            fail("the writes of " + change.guest() + " on " + change.node() + " wait for a mirror that has ended");
        }
    }
}
