package dev.holdfast.broker;

import java.util.OptionalInt;
import java.util.function.IntConsumer;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * Notices that this broker has become the coordinator of groups because the one before fell silent. A broker that hands over, or is
 * shut down in order, is not fenced yet when it loses the lead.
 */
final class LostCoordinator implements MetadataPublisher {

    private static final int NOBODY = -1;

    private final int broker;
    private final IntConsumer onLoss;
    private int coordinator = NOBODY;

    /** @param onLoss told the id of the silent broker, in the thread that loads Kafka's metadata: it must not block or throw */
    LostCoordinator(int broker, IntConsumer onLoss) {
        this.broker = broker;
        this.onLoss = onLoss;
    }

    @Override
    public String name() {
        return "lost-coordinator";
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        int before = coordinator;
        coordinator = coordinator(image).orElse(NOBODY);
        if (coordinator == broker && before != broker) {
            BrokerRegistration predecessor = image.cluster().broker(before);
            if (predecessor != null && predecessor.fenced()) {
                onLoss.accept(before);
            }
        }
    }

    @Override
    public void close() {
        // Nothing is held. Declared so that closing throws nothing.
    }

    /** The topic has one partition: offsets.topic.num.partitions. */
    private static OptionalInt coordinator(MetadataImage image) {
        TopicImage groups = image.topics().getTopic(Topic.GROUP_METADATA_TOPIC_NAME);
        PartitionRegistration partition =
                groups == null ? null : groups.partitions().get(0);
        return partition == null ? OptionalInt.empty() : OptionalInt.of(partition.leader);
    }
}
