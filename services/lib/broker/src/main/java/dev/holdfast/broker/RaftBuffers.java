package dev.holdfast.broker;

import java.lang.reflect.Field;
import java.util.List;
import java.util.function.BooleanSupplier;
import kafka.server.ControllerServer;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.internals.BatchMemoryPool;

/**
 * Frees the unused write buffers of a voter that is not the active controller. Kafka keeps up to five of 8 MiB until the voter ends, and
 * has no setting for that. Together they are nearly as large as everything else on a node's heap.
 */
final class RaftBuffers implements MetadataPublisher {

    private final BatchMemoryPool pool;
    private final BooleanSupplier isLeader;

    RaftBuffers(BatchMemoryPool pool, BooleanSupplier isLeader) {
        this.pool = pool;
        this.isLeader = isLeader;
    }

    /** Ends with the controller. */
    static void watch(int voter, ControllerServer controller) {
        RaftClient<?> client = controller.raftManager().client();
        RaftBuffers buffers =
                new RaftBuffers(poolOf(client), () -> client.leaderAndEpoch().isLeader(voter));
        controller.sharedServer().loader().installPublishers(List.of(buffers));
    }

    private static BatchMemoryPool poolOf(RaftClient<?> client) {
        try {
            Field field = KafkaRaftClient.class.getDeclaredField("memoryPool");
            field.setAccessible(true);
            return (BatchMemoryPool) field.get(client);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of Kafka keeps its Raft buffers elsewhere", changed);
        }
    }

    @Override
    public String name() {
        return "raft-buffers";
    }

    /** An election is not the only occasion: a follower also takes a buffer for each snapshot of the metadata. */
    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        if (!isLeader.getAsBoolean()) {
            pool.releaseRetained();
        }
    }

    @Override
    public void close() {
        // Nothing is held. Declared so that closing throws nothing.
    }
}
