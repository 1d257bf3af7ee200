package dev.holdfast.quorum.topology;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.StateEntities;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;

/**
 * Whether what a small input leads to fits into the topics and into one transaction. Kafka would refuse it at every
 * attempt.
 */
final class OutputLimits {

    /**
     * Half of what the topics take. The rest is for keys and headers, and for what heartbeats add: they are never
     * refused.
     */
    private static final int RECORD_BYTES = TopicCatalogue.AUDIT_JOURNAL.maxMessageBytes() / 2;

    private static final int STEP_BYTES = 32 * RECORD_BYTES;
    /** What an ordinary command adds to the state at most, and what must stay free of a topic's limit. */
    private static final int LITTLE_BYTES = 4 * 1024;
    /** The state keeps the ids of the last commands. A UUID has 36 bytes. */
    private static final int ID_BYTES = 256;

    private final ValueCodec journal;
    private final EntityCodec entities;

    OutputLimits(ValueCodec journal, EntityCodec entities) {
        this.journal = journal;
        this.entities = entities;
    }

    /** A step that does not fit. */
    static final class Exceeded extends RuntimeException {

        private static final long serialVersionUID = 1;

        private Exceeded(String what, long bytes, int limit) {
            super(what + " would take " + bytes + " bytes, the limit is " + limit);
        }
    }

    /** @throws Exceeded if it does not fit */
    void check(Step step) {
        long all = 0;
        for (Decision decision : step.turn().decisions()) {
            if (decision.event() instanceof ClusterEvent.CommandAnswered answered && answered.commandId() != null) {
                require("its id", answered.commandId().getBytes(StandardCharsets.UTF_8).length, ID_BYTES);
            }
            int bytes = journal.encode(new JournalEntry.JournalDecision(1, JournalEntry.VERSION, decision)).length;
            all += bytes;
            require("a decision on it", bytes, RECORD_BYTES);
            require("the decisions on it", all, STEP_BYTES);
        }
        StateEntities.changed(step.before(), step.turn().state()).forEach((key, entity) -> {
            int bytes = entity == null ? 0 : entities.encode(entity).length;
            if (bytes > RECORD_BYTES && bytes > allowed(step, key)) {
                throw new Exceeded("the state after it", bytes, RECORD_BYTES);
            }
        });
    }

    /** What is over the limit already may grow a little, or no command would be answered any more. */
    private int allowed(Step step, String key) {
        Record before = StateEntities.all(step.before()).get(key);
        int bytes = before == null ? 0 : entities.encode(before).length;
        return Math.max(bytes, Math.min(bytes + LITTLE_BYTES, 2 * RECORD_BYTES - LITTLE_BYTES));
    }

    private static void require(String what, long bytes, int limit) {
        if (bytes > limit) {
            throw new Exceeded(what, bytes, limit);
        }
    }
}
