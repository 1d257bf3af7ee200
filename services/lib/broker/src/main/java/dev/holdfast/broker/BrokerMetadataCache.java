package dev.holdfast.broker;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import kafka.coordinator.transaction.TransactionMarkerChannelManager;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Tells a partition without a leader from one that was deleted, which Kafka 4.4 does not (KAFKA-20734). Its transaction
 * coordinator writes no marker to a deleted partition. So a transaction that ended during an election would stay open
 * there, and hold up the readers of that partition for ever.
 */
final class BrokerMetadataCache extends KRaftMetadataCache {

    /** The thread that sends markers asks again at once, and would take a whole core from the election. */
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(2);

    BrokerMetadataCache(int brokerId, Supplier<KRaftVersion> quorumVersion) {
        super(brokerId, quorumVersion);
    }

    /** {@link Node#noNode()} while the partition has no leader: the coordinator then keeps the marker and tries again. */
    @Override
    public Optional<Node> getPartitionLeaderEndpoint(String topic, int partition, ListenerName listener) {
        Optional<Node> leader = super.getPartitionLeaderEndpoint(topic, partition, listener);
        if (leader.isPresent() || !contains(new TopicPartition(topic, partition))) {
            return leader;
        }
        if (Thread.currentThread() instanceof TransactionMarkerChannelManager) {
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
        }
        return Optional.of(Node.noNode());
    }
}
