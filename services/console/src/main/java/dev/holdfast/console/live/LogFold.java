package dev.holdfast.console.live;

import static dev.holdfast.schemas.TopicCatalogue.AUDIT_JOURNAL;
import static dev.holdfast.schemas.TopicCatalogue.CLUSTER_EVENTS;
import static dev.holdfast.schemas.TopicCatalogue.CLUSTER_STATE;
import static dev.holdfast.schemas.TopicCatalogue.NODE_HEARTBEATS;
import static dev.holdfast.schemas.TopicCatalogue.OPERATOR_COMMANDS;

import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.Topic;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Folds the batches of one reading of the log. It sees no clock. For one thread. */
final class LogFold {

    /** The journal is followed only to know how far the decision maker has come. */
    static final List<Topic> TOPICS =
            List.of(CLUSTER_STATE, CLUSTER_EVENTS, OPERATOR_COMMANDS, NODE_HEARTBEATS, AUDIT_JOURNAL);

    private final Set<Topic> reachedEnd = new HashSet<>();
    private final Map<String, Record> entities = new HashMap<>();
    private final Deque<LastBeats.Beat> beats = new ArrayDeque<>();
    private final RecentEvents events = new RecentEvents();
    private ClusterState state;
    private boolean hasNewEntities;
    /** Null while it has to be made again, as is {@link #digest}. */
    private LastBeats lastBeats;

    private RecentEvents.Digest digest;
    private Instant newestBeatAt;
    private long journalledBeat = -1;
    private long journalledDecision;

    /**
     * What was read. Nothing in it changes afterwards.
     *
     * @param newestBeatAt wall clock of the newest heartbeat's record; null if there is none
     */
    record Snapshot(
            ClusterState state,
            LastBeats beats,
            Instant newestBeatAt,
            Duration undecided,
            RecentEvents.Digest recent) {}

    void take(Batch batch) {
        batch.records().forEach(this::take);
        reachedEnd.addAll(batch.atEnd());
        // A reader of committed records finds the end of a topic between two transactions, never inside one.
        if (hasNewEntities && batch.atEnd().contains(CLUSTER_STATE)) {
            state = StateReader.assemble(entities).orElse(null);
            hasNewEntities = false;
        }
    }

    private void take(Received received) {
        if (received.origin().topic().equals(CLUSTER_STATE.name())) {
            StateReader.fold(entities, received);
            hasNewEntities = true;
        } else if (received instanceof Received.Message message) {
            switch (message.body()) {
                case Heartbeat beat -> {
                    add(new LastBeats.Beat(beat, message.origin().offset()));
                    newestBeatAt = message.origin().recordedAt();
                }
                case JournalInput input
                when input.at().topic().equals(NODE_HEARTBEATS.name()) ->
                    journalledBeat = input.at().offset();
                case JournalDecision entry ->
                    journalledDecision = entry.decision().sequence();
                default ->
                    Occurrence.of(message).ifPresent(occurrence -> {
                        events.add(occurrence);
                        digest = null;
                    });
            }
        }
    }

    private void add(LastBeats.Beat beat) {
        beats.addLast(beat);
        while (beats.getFirst().offset() <= beat.offset() - LastBeats.RECORDS) {
            beats.removeFirst();
        }
        lastBeats = null;
    }

    /** Whether each topic has been read to its end at least once. */
    boolean isComplete() {
        return reachedEnd.containsAll(TOPICS);
    }

    /** Whether more is known to be decided than the state shows, as when only its broker is out of reach. */
    boolean isStateBehind() {
        return state == null || hasNewEntities || state.decisions() < journalledDecision;
    }

    /** Empty until the fold is complete, and while the cluster has decided nothing. */
    Optional<Snapshot> snapshot() {
        if (!isComplete() || state == null) {
            return Optional.empty();
        }
        lastBeats = lastBeats == null ? LastBeats.of(List.copyOf(beats)) : lastBeats;
        digest = digest == null ? events.digest() : digest;
        Duration undecided = journalledBeat < 0 ? Duration.ZERO : lastBeats.since(journalledBeat);
        return Optional.of(new Snapshot(state, lastBeats, newestBeatAt, undecided, digest));
    }
}
