package dev.holdfast.quorum.topology;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.Reading;
import dev.holdfast.encoding.journal.JournalLines;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One consumed record on its way through the processors.
 *
 * @param before the state that the turn began with
 * @param turn what the stages have made of it so far
 * @param journal its lines of the journal, once they are written
 * @param failure why it went no further than the journal's processor; holds null while nothing has failed
 */
record Step(
        Consumed record, Reading reading, ClusterState before, Turn turn, JournalLines journal,
        AtomicReference<Throwable> failure) {

    static Step begin(ClusterState state, Consumed record, Reading reading, JournalLines journal) {
        return new Step(record, reading, state, new Turn(state, reading.input()), journal, new AtomicReference<>());
    }

    /**
     * Whether the record may be refused instead if this step fails. A heartbeat may not: its node holds a lease by it, and would be
     * fenced while its guests run.
     */
    boolean isRefusable() {
        return !reading.input().heartbeatLog() && reading.refused().isEmpty();
    }

    /**
     * Does a part of the step that writes to no topic and no store.
     *
     * @return whether the step goes on
     * @throws FatalTurn if the part fails and the record cannot be refused
     */
    boolean attempt(Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException | StackOverflowError e) {
            if (!isRefusable()) {
                throw new FatalTurn(record, e);
            }
            failure.set(e);
            return false;
        }
    }

    /**
     * Whether somebody waits for what was decided, so that it is worth a commit of its own. Beats that change nothing can
     * wait for the next one, and so can the refusal of a record: whoever writes garbage must not slow the decisions down.
     */
    boolean isUrgent() {
        return turn.decisions().stream().anyMatch(decision -> !(decision.event() instanceof ClusterEvent.RecordRefused)
                && !(decision.event() instanceof NodeEvent.ImpersonationRejected));
    }

    /** Whether it is a heartbeat that puts nothing on any topic but the journal. */
    boolean isPlainHeartbeat() {
        return reading.input().heartbeatLog() && Output.ALL.stream().allMatch(output -> output.records().apply(this).isEmpty());
    }
}
