package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.BrokerRegistrationFencingChange;
import org.junit.jupiter.api.Test;

/** Broker 2 reads Kafka's metadata. */
class LostCoordinatorTest {

    private static final Uuid GROUPS = new Uuid(1, 7);
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final List<Integer> lost = new ArrayList<>();
    private final LostCoordinator watch = new LostCoordinator(2, lost::add);
    private MetadataImage image = MetadataImage.EMPTY;

    @Test
    void theSuccessorOfAFencedCoordinatorIsToldOnce() {
        begin(1);
        publish(leader(2), fence(1));
        publish(fence(3));

        assertThat(lost).containsExactly(1);
    }

    @Test
    void aCoordinatorThatHandsOverIsNotLostEvenIfItIsFencedLater() {
        begin(1);
        publish(leader(2));
        publish(fence(1));

        assertThat(lost).isEmpty();
    }

    @Test
    void anotherBrokersSuccessionIsNotOurs() {
        begin(1);
        publish(leader(3), fence(1));

        assertThat(lost).isEmpty();
    }

    @Test
    void aBrokerThatStartsAsCoordinatorHasNoPredecessor() {
        publish();
        begin(2);
        publish(fence(1));

        assertThat(lost).isEmpty();
    }

    private void begin(int coordinator) {
        publish(
                broker(1),
                broker(2),
                broker(3),
                new TopicRecord().setName(Topic.GROUP_METADATA_TOPIC_NAME).setTopicId(GROUPS),
                new PartitionRecord()
                        .setTopicId(GROUPS)
                        .setPartitionId(0)
                        .setReplicas(BROKERS)
                        .setIsr(BROKERS)
                        .setLeader(coordinator));
    }

    private static ApiMessage broker(int id) {
        return new RegisterBrokerRecord().setBrokerId(id).setFenced(false);
    }

    private static ApiMessage leader(int id) {
        return new PartitionChangeRecord().setTopicId(GROUPS).setPartitionId(0).setLeader(id);
    }

    private static ApiMessage fence(int id) {
        return new BrokerRegistrationChangeRecord()
                .setBrokerId(id)
                .setFenced(BrokerRegistrationFencingChange.FENCE.value());
    }

    private void publish(ApiMessage... records) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        List.of(records).forEach(delta::replay);
        image = delta.apply(MetadataProvenance.EMPTY);
        watch.onMetadataUpdate(delta, image, null);
    }
}
