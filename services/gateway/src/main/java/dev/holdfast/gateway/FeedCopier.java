package dev.holdfast.gateway;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.Occurrence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies each decision to the feed, once and in order. */
final class FeedCopier implements GatewayService.Session {
    private static final Logger LOG = LoggerFactory.getLogger(FeedCopier.class);
    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The decisions of a failover follow each other closely, and a transaction for each would compete with it for the disks. */
    private static final Duration BETWEEN_COMMITS = Duration.ofMillis(250);

    /**
     * A new feed begins at the first decision only up to this offset, and otherwise with the next one. From a place in between, it
     * would not know the passwords of guests that are gone.
     */
    private static final long LONGEST_FIRST_BACKLOG = 10_000;

    private final GatewaySettings settings;
    private final TransactionalClients clients;
    private final RecordDecoder decoder;
    private final FeedEvents events;
    private Secrets secrets = Secrets.NONE;

    FeedCopier(GatewaySettings settings) throws ExecutionException, InterruptedException {
        TransactionalClients.createMissing(settings.clients(), List.of(GatewayTopics.feed()));
        this.settings = settings;
        this.decoder = new RecordDecoder(settings.codecs());
        this.events = new FeedEvents(settings.cluster().name());
        this.clients = new TransactionalClients(settings.clients(), "holdfast-gateway-feed");
    }

    @Override
    public boolean step() throws InterruptedException {
        if (clients.consumer().assignment().isEmpty()) {
            resume();
        }
        ConsumerRecords<byte[], byte[]> read = clients.consumer().poll(POLL);
        if (read.isEmpty()) {
            return true;
        }
        List<Occurrence.Decided> decided = read.records(EVENTS).stream()
                .flatMap(record -> decode(record).stream())
                .toList();
        secrets = secrets.with(
                decided.stream().map(Occurrence.Decided::decision).toList(),
                settings.state().get().orElse(ClusterState.EMPTY));
        long next = read.records(EVENTS).getLast().offset() + 1;
        clients.commit(
                decided.stream().map(each -> events.of(each, secrets)).toList(),
                Map.of(EVENTS, new OffsetAndMetadata(next)));
        if (clients.consumer().currentLag(EVENTS).orElse(0) <= 1) {
            Thread.sleep(BETWEEN_COMMITS);
        }
        return true;
    }

    private void resume() {
        OffsetAndMetadata committed = clients.takeOver(Set.of(EVENTS)).get(EVENTS);
        clients.consumer().assign(List.of(EVENTS));
        if (committed != null) {
            clients.consumer().seek(EVENTS, committed.offset());
        } else {
            clients.consumer().seekToEnd(List.of(EVENTS));
            long end = clients.consumer().position(EVENTS);
            long first = end <= LONGEST_FIRST_BACKLOG ? 0 : end;
            clients.commit(List.of(), Map.of(EVENTS, new OffsetAndMetadata(first)));
            clients.consumer().seek(EVENTS, first);
        }
    }

    private Optional<Occurrence.Decided> decode(ConsumerRecord<byte[], byte[]> record) {
        if (Occurrence.of(decoder.decode(record)).orElse(null) instanceof Occurrence.Decided decided) {
            return Optional.of(decided);
        }
        LOG.warn("{}@{} is not a decision, and is left out of the feed", record.topic(), record.offset());
        return Optional.empty();
    }

    @Override
    public void close() {
        clients.close();
    }
}
