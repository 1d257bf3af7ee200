package dev.holdfast.node.service;

import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.recovery.NodeFacts;
import dev.holdfast.recovery.ReadinessWatch;
import dev.holdfast.schemas.TopicCatalogue;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;

/** Runs a {@link ReadinessWatch} for each incarnation of this node, and wakes it when a decision concerns it. */
@Singleton
final class ReadinessChecks {

    private final NodeBeans.Encoders encoders;
    private volatile ReadinessWatch present;

    ReadinessChecks(NodeBeans.Encoders encoders) {
        this.encoders = encoders;
    }

    /** The caller closes the watch before the producer. */
    ReadinessWatch begin(
            NodeFacts node,
            DecisionWatch log,
            GuardClient guard,
            Producer<byte[], byte[]> reports,
            Supplier<Duration> clock) {
        present = ReadinessWatch.begin(
                node,
                () -> log.guests().values(),
                guard,
                new TopicWriter<>(
                        TopicCatalogue.GUEST_REPORTS,
                        reports,
                        encoders.byService().apply("recovery")),
                clock);
        return present;
    }

    void see(Decision decision) {
        ReadinessWatch watch = present;
        if (watch != null
                && (decision.event() instanceof GuestEvent.GuestDeclared
                        || decision.event() instanceof SupervisionEvent.NodePassedOver)) {
            watch.wake();
        }
    }
}
