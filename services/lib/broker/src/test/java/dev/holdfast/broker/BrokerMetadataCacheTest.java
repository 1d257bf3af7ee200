package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.LeaderConstants;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;

/** The cluster has one topic with one partition, which nobody leads. */
class BrokerMetadataCacheTest {

    private static final String TOPIC = "leaderless";

    private final KRaftMetadataCache cache = new BrokerMetadataCache(1, () -> KRaftVersion.KRAFT_VERSION_1);

    @Test
    void aPartitionWithoutALeaderIsWaitedFor() {
        assertThat(leader(cache, TOPIC, 0)).contains(Node.noNode());
    }

    @Test
    void aPartitionThatDoesNotExistIsNotWaitedFor() {
        assertThat(leader(cache, "deleted", 0)).isEmpty();
        assertThat(leader(cache, TOPIC, 1)).isEmpty();
    }

    @Test
    void kafkaStillNeedsThisCache() {
        assertThat(leader(new KRaftMetadataCache(1, () -> KRaftVersion.KRAFT_VERSION_1), TOPIC, 0))
                .as("once KAFKA-20734 is fixed, delete BrokerMetadataCache")
                .isEmpty();
    }

    private static Optional<Node> leader(KRaftMetadataCache asked, String topic, int partition) {
        Uuid id = new Uuid(1, 7);
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new TopicRecord().setName(TOPIC).setTopicId(id));
        delta.replay(new PartitionRecord()
                .setTopicId(id)
                .setPartitionId(0)
                .setReplicas(List.of(1))
                .setIsr(List.of())
                .setLeader(LeaderConstants.NO_LEADER));
        asked.setImage(delta.apply(MetadataProvenance.EMPTY));
        return asked.getPartitionLeaderEndpoint(topic, partition, new ListenerName(BrokerProperties.BROKER_LISTENER));
    }
}
