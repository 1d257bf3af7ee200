package dev.holdfast.node.service;

import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.schemas.TopicCatalogue;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Notices that nobody decides: each heartbeat is journalled, so the journal's committed end moves all the time. It looks only
 * when it is asked, so it takes two questions to notice.
 */
@Singleton
public final class JournalWatch {

    private static final TopicPartition JOURNAL = new TopicPartition(TopicCatalogue.AUDIT_JOURNAL.name(), 0);
    private static final int ANSWERS_WITHIN_MS = 500;

    private final Admin admin;
    private final Standstill standstill = new Standstill();

    JournalWatch(KafkaClients clients) {
        this.admin = clients.admin("journal-end");
    }

    /** For how long nothing was decided, at least; zero if the brokers do not say. */
    public Duration undecided() {
        ListOffsetsOptions committed = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED).timeoutMs(ANSWERS_WITHIN_MS);
        try {
            long end = admin.listOffsets(Map.of(JOURNAL, OffsetSpec.latest()), committed).partitionResult(JOURNAL).get().offset();
            return standstill.see(end, Duration.ofNanos(System.nanoTime()));
        } catch (ExecutionException noAnswer) {
            return Duration.ZERO;
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Duration.ZERO;
        }
    }

    @PreDestroy
    void close() {
        admin.close(Duration.ZERO);
    }
}
