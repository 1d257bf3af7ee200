package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.view.Failure;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Keeps one Kafka client to one cluster. It is the client's serializer or deserializer, so Kafka gives it the cluster's
 * id with each update of the metadata. After another id it lets no record through, in either direction, ever again.
 *
 * <p>A client may reconnect to an address before it asks for metadata. It then fetches and produces by the topic ids
 * that it knows, which another cluster refuses. It can learn that cluster's topic ids only from metadata.
 */
final class ClusterIdCheck implements ClusterResourceListener, Serializer<byte[]>, Deserializer<byte[]> {

    private final ClusterConfig cluster;
    private final Consumer<Failure> onForeign;
    private volatile String foreignId;

    /** @param onForeign called once, on the thread that does the client's I/O, before it sends its next request */
    ClusterIdCheck(ClusterConfig cluster, Consumer<Failure> onForeign) {
        this.cluster = cluster;
        this.onForeign = onForeign;
    }

    static Failure foreign(ClusterConfig cluster, String found) {
        return Failure.noAnswer("the brokers at "
                + cluster.voters().stream().map(cluster::addressOf).toList()
                + " belong to another cluster. Their cluster id is " + found + ", but the id of '" + cluster.name()
                + "' is " + cluster.clusterId() + ". No request was sent. Check the addresses in cluster.yaml");
    }

    @Override
    public void onUpdate(ClusterResource resource) {
        String found = resource.clusterId();
        if (foreignId == null && found != null && !found.equals(cluster.clusterId())) {
            foreignId = found;
            onForeign.accept(foreign(cluster, found));
        }
    }

    @Override
    public byte[] serialize(String topic, byte[] data) {
        return checked(data);
    }

    @Override
    public byte[] deserialize(String topic, byte[] data) {
        return checked(data);
    }

    private byte[] checked(byte[] data) {
        if (foreignId != null) {
            throw foreign(cluster, foreignId);
        }
        return data;
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        // Both interfaces have a default; there is nothing to set.
    }

    @Override
    public void close() {
        // Nothing is held.
    }
}
