package dev.holdfast.audit.replay;

import dev.holdfast.audit.fold.CheckpointParts;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.event.JournalEntry.JournalCheckpoint;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.StateEntities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The fold beside the journal: which decisions are still to be confirmed, and what was found so far. */
final class Comparison {

    private static final int FAULTS_KEPT = 20;

    private final InputReader reader;
    private final CheckpointParts checkpoint;
    private final long from;
    private final List<JournalDecision> recorded = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    /** Null until it is known. */
    private ClusterState state;
    private Position input;
    private long inputEntry;
    /** The newest input, until all its recorded decisions are read; null if there is none. */
    private Input pending;
    private long last;
    /** Why the first record since then was no entry; null if there was none. */
    private String stranger;
    private int strangers;
    private long entries;
    private long inputs;
    private long decisions;
    private long mismatches;
    private long checkpoints;
    private long foldedFrom;
    private Mismatch first;

    /**
     * @param from number of the entry from which on to fold: the fold begins behind the first checkpoint at or after it,
     *     or at the beginning of the journal if that is 1
     */
    Comparison(InputReader reader, EntityCodec entities, long from) {
        this.reader = reader;
        this.checkpoint = new CheckpointParts(entities);
        this.from = from;
    }

    long entries() {
        return entries;
    }

    void take(JournalEntry entry) {
        if (!(entry instanceof JournalDecision)) {
            finishTurn(entry.entry());
        }
        checkSequence(entry);
        switch (entry) {
            case JournalInput consumed -> consume(consumed);
            case JournalDecision decided -> gather(decided);
            case JournalCheckpoint part -> compare(part);
        }
    }

    /** A record that is no entry: a spoilt one, or somebody else's if the next entry follows the one before it. */
    void unreadable(String reason) {
        stranger = stranger == null ? reason : stranger;
        strangers++;
    }

    private void spoilt(long first) {
        entries += strangers;
        fault("entry " + first + " cannot be read: " + stranger);
    }

    private void checkSequence(JournalEntry entry) {
        entries++;
        if (last == 0 && entry.entry() == 1 && from <= 1) {
            state = ClusterState.EMPTY;
            foldedFrom = 1;
        }
        if (stranger != null && entry.entry() != last + 1) {
            spoilt(last == 0 ? entry.entry() - strangers : last + 1);
        } else if (last != 0 && entry.entry() != last + 1) {
            fault("entry " + entry.entry() + " follows entry " + last);
        }
        stranger = null;
        strangers = 0;
        if (entry.version() != JournalEntry.VERSION) {
            fault("entry " + entry.entry() + " has journal version " + entry.version()
                    + "; this release reads version " + JournalEntry.VERSION);
        }
        last = entry.entry();
    }

    private void consume(JournalInput entry) {
        inputs++;
        if (state == null) {
            return;
        }
        input = entry.at();
        inputEntry = entry.entry();
        try {
            pending = reader.read(Consumed.of(entry)).input();
        } catch (RuntimeException e) {
            cannotContinue(e);
        }
    }

    private void gather(JournalDecision entry) {
        decisions++;
        if (state != null) {
            recorded.add(entry);
        }
    }

    /** @param next the entry at which a decision that the journal lacks is noticed */
    private void finishTurn(long next) {
        List<Decision> replayed = pending == null ? List.of() : decideAgain();
        for (int i = 0; i < Math.max(recorded.size(), replayed.size()); i++) {
            Decision again = i < replayed.size() ? replayed.get(i) : null;
            if (i >= recorded.size()) {
                mismatch(new Mismatch(next, input, null, again));
            } else if (!recorded.get(i).decision().equals(again)) {
                mismatch(new Mismatch(recorded.get(i).entry(), input, recorded.get(i).decision(), again));
            }
        }
        pending = null;
        recorded.clear();
    }

    private List<Decision> decideAgain() {
        try {
            DecisionMaker.Outcome outcome = DecisionMaker.decide(state, pending, JournalDecision.decisionsOf(recorded));
            state = outcome.state();
            return outcome.decisions();
        } catch (RuntimeException e) {
            cannotContinue(e);
            return List.of();
        }
    }

    private void cannotContinue(RuntimeException e) {
        fault("entry " + inputEntry + ", input " + input + ": the replay cannot continue: " + e.getMessage());
    }

    private void compare(JournalCheckpoint part) {
        if (state == null && part.part() == 1 && part.entry() < from) {
            return;
        }
        switch (checkpoint.take(part)) {
            case CheckpointParts.Outcome.Incomplete incomplete -> { }
            case CheckpointParts.Outcome.Broken broken ->
                fault("checkpoint, entry " + part.entry() + ": " + broken.reason());
            case CheckpointParts.Outcome.Complete complete -> meet(part.entry(), complete.state());
        }
    }

    private void meet(long entry, ClusterState stated) {
        if (state == null) {
            state = stated;
            foldedFrom = entry + 1;
        } else if (state.equals(stated)) {
            checkpoints++;
        } else {
            fault("checkpoint that ends at entry " + entry + " differs from the replayed state: "
                    + String.join(", ", StateEntities.changed(state, stated).keySet()));
            state = stated;
        }
    }

    private void mismatch(Mismatch found) {
        mismatches++;
        first = first == null ? found : first;
    }

    private void fault(String what) {
        if (faults.size() < FAULTS_KEPT) {
            faults.add(what);
        }
    }

    ReplayResult result(double seconds) {
        finishTurn(last);
        if (stranger != null) {
            // Nothing follows that would tell it from a spoilt one.
            spoilt(last + 1);
        }
        if (state == null) {
            fault(entries == 0
                    ? "the journal is empty"
                    : "nothing could be replayed: there is no checkpoint " + (from > 1 ? "from entry " + from + " on"
                            : "and the journal begins at entry " + (last - entries + 1)));
        }
        return new ReplayResult(
                entries, inputs, decisions, mismatches, checkpoints, foldedFrom, Optional.ofNullable(first), faults,
                seconds > 0 ? entries / seconds : 0, (state == null ? ClusterState.EMPTY : state).rulesInForce());
    }
}
