package dev.holdfast.node.agent;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.security.Access;
import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.messaging.ClientSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;

/** Clients of the cluster's brokers, with Holdfast's settings. */
public final class BrokerClients implements KafkaClients {

    private static final Duration KEEP_TRYING = Duration.ofMinutes(2);
    /** A foreign client's records may take 64 KiB each when they are unpacked, and several readers share the node's heap. */
    private static final int RECORDS_AT_ONCE = 50;

    /** The uses that follow decisions or orders for as long as they live. Others ask and close, and would wait for their last fetch. */
    private static final Set<String> QUIET_READERS = Set.of("decisions", "decision-news", "guest-commands", "replica-commands");

    private final NodeConfig config;
    private final NodeFolder folder;
    private final ClientSettings settings;

    /** Those of one service; the others' are had by {@link #of(ServiceName)}. */
    public BrokerClients(NodeConfig config, NodeFolder folder, ServiceName service) {
        this.config = config;
        this.folder = folder;
        this.settings = new ClientSettings(config.cluster().brokers(), config.node(), Access.of(config, folder, service));
    }

    public ClientSettings settings() {
        return settings;
    }

    @Override
    public KafkaClients of(ServiceName service) {
        return new BrokerClients(config, folder, service);
    }

    @Override
    public Producer<byte[], byte[]> beats(Duration giveUpAfter) {
        return new KafkaProducer<>(settings.heartbeats(giveUpAfter));
    }

    @Override
    public Producer<byte[], byte[]> reports(String use) {
        return new KafkaProducer<>(settings.producer(use, KEEP_TRYING));
    }

    @Override
    public Consumer<byte[], byte[]> reader(String use) {
        Map<String, Object> reader = QUIET_READERS.contains(use) ? settings.quietReader(use) : settings.reader(use);
        reader.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_AT_ONCE);
        return new KafkaConsumer<>(reader);
    }

    @Override
    public Admin admin(String use) {
        return Admin.create(settings.admin(use));
    }
}
