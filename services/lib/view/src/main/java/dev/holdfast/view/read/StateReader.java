package dev.holdfast.view.read;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The present state of the cluster, as its decision maker last published it. A reader that is asked again reads only what is new. */
public final class StateReader {

    private final ClusterAccess access;
    private final Map<String, Record> entities = new HashMap<>();
    private long nextOffset;
    private Instant publishedAt = Instant.EPOCH;

    public StateReader(ClusterAccess access) {
        this.access = access;
    }

    /**
     * Reads {@code cluster.state} to its end.
     *
     * @return empty if nothing has been decided yet, as in the first seconds of a cluster
     */
    public synchronized Optional<PresentState> read() {
        readOn();
        return assemble(entities).map(state -> new PresentState(state, publishedAt));
    }

    /** @throws Failure if nothing has been decided yet */
    public ClusterState state() {
        return read().orElseThrow(StateReader::undecided).state();
    }

    /** @throws Failure if there are no settings yet */
    public ClusterState stateWithSettings() {
        return read().map(PresentState::state).filter(state -> state.settings() != null).orElseThrow(StateReader::undecided);
    }

    public ClusterState stateOrEmpty() {
        return read().map(PresentState::state).orElse(ClusterState.EMPTY);
    }

    private static Failure undecided() {
        return Failure.noAnswer("the cluster has made no decision yet. Try again in a moment");
    }

    /** Where the journal stood when the state was last published; empty if nothing has been decided yet. */
    public synchronized Optional<JournalHead> journalHead() {
        readOn();
        return Optional.ofNullable((JournalHead) entities.get(StateKey.JOURNAL));
    }

    /** With a new client each time: one that is kept would stay with a leader that is cut off from the others. */
    private void readOn() {
        access.warm().flatMap(WarmNode::state).filter(known -> known.nextOffset() > nextOffset).ifPresent(known -> {
            entities.clear();
            entities.putAll(known.entities());
            nextOffset = known.nextOffset();
            publishedAt = known.publishedAt();
        });
        try (TopicTail tail = access.tail(TopicCatalogue.CLUSTER_STATE)) {
            (nextOffset == 0 ? tail.fromBeginning() : tail.from(nextOffset)).readNewestToEnd(received -> {
                publishedAt = received.origin().recordedAt();
                nextOffset = received.origin().offset() + 1;
                fold(entities, received);
            });
        }
        access.warm().ifPresent(WarmNode::hasRead);
    }

    /** Foreign records are somebody else's mistake and say nothing about the state. */
    public static void fold(Map<String, Record> entities, Received received) {
        switch (received) {
            case Received.Message message -> entities.put(message.key(), message.body());
            case Received.Removal removal -> entities.remove(removal.key());
            case Received.Undecodable undecodable -> { }
        }
    }

    /** Empty if nothing has been decided yet. */
    public static Optional<ClusterState> assemble(Map<String, Record> entities) {
        return entities.containsKey(StateKey.CLUSTER)
                ? Optional.of(StateEntities.assemble(entities.values()))
                : Optional.empty();
    }
}
