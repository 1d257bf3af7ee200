package dev.holdfast.messaging;


import dev.holdfast.messaging.security.Credentials;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Settings of every Kafka client of Holdfast: tuned so that the loss of a broker is noticed within about a second,
 * because a failover waits for it. Measured; see docs/benchmarks.md.
 *
 * @param bootstrap comma-separated host:port of all brokers
 * @param clientId begins the id of every client made with these, for the broker's logs
 * @param credentials how the clients prove who they are
 */
public record ClientSettings(String bootstrap, String clientId, Credentials credentials) {

    private static final int REQUEST_TIMEOUT_MS = 1500;
    private static final int LONGEST_BLOCK_MS = 5000;
    private static final int LONGEST_HEARTBEAT_BLOCK_MS = 2_000;
    private static final long BUFFER_BYTES = 4L << 20;

    /**
     * A client asks for new metadata after at most the retry back-off, and not while it connects to any broker. If it
     * may connect to a dead leader sooner than that, it does nothing else: seen for 12 s, until its luck changed. Kafka
     * varies both back-offs by a fifth.
     */
    private static final int RETRY_BACKOFF_MS = 50;

    private static final int RETRY_BACKOFF_MAX_MS = 100;
    private static final int RECONNECT_BACKOFF_MS = 250;
    private static final int RECONNECT_BACKOFF_MAX_MS = 500;

    /** An empty fetch is answered after this, well within a request's timeout; one with records at once. */
    private static final int FETCH_WAIT_MS = 500;

    /**
     * The same for a reader that seldom finds anything. Its requests time out later by as much, so a busy broker has the same time
     * to answer. It notices a silent broker after 2 s at the latest: nothing new can be decided before that.
     */
    private static final int QUIET_FETCH_WAIT_MS = 1000;

    /**
     * A client that has nothing to send learns of a silent broker only when it renews its metadata. If it has not by the time it is
     * needed, it waits for that broker for a whole request timeout. A report is needed 4 s after the loss at the earliest.
     */
    private static final int PRODUCER_METADATA_AGE_MS = 2000;

    /** The same for the producer and the admin client of a standby, which are needed within a second of the new leader. */
    private static final int STANDBY_METADATA_AGE_MS = 1000;
    /**
     * A commit outlasts the loss of a broker. The nodes end the transaction of a decision maker that is lost or hangs much sooner, and
     * without a wall clock.
     */
    private static final int TRANSACTION_TIMEOUT_MS = 6000;

    public ClientSettings {
        if (bootstrap.isBlank()) {
            throw new IllegalArgumentException("bootstrap is empty; it must name host:port of at least one broker");
        }
    }

    /** For brokers that ask nobody who they are. */
    public ClientSettings(String bootstrap, String clientId) {
        this(bootstrap, clientId, new Credentials.None());
    }

    /** What producers, consumers, admin clients and streams have in common. */
    public Map<String, Object> common(String use) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 500);
        settings.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 1000);
        // With TLS a connection is given longer.
        settings.putAll(credentials.settings());
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId + "-" + use);
        settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, RETRY_BACKOFF_MS);
        settings.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, RETRY_BACKOFF_MAX_MS);
        settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, RECONNECT_BACKOFF_MS);
        settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, RECONNECT_BACKOFF_MAX_MS);
        settings.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, 5000);
        // Nobody reads JMX or a broker's telemetry, and both slow down the start of each client.
        settings.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        settings.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return settings;
    }

    /** For admin clients: a call gives up within seconds rather than a minute. */
    public Map<String, Object> admin(String use) {
        Map<String, Object> settings = common(use);
        settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_BLOCK_MS);
        return settings;
    }

    /**
     * For producers: idempotent, every in-sync replica has it before it is acknowledged.
     *
     * @param giveUpAfter how long a record is tried; at least the request timeout
     */
    public Map<String, Object> producer(String use, Duration giveUpAfter) {
        Map<String, Object> settings = common(use);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        // With more, Kafka's sender spins while a batch waits for the answers to earlier ones that are being retried.
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        // A thread that beats must not stand still in one send for so long that its lease is lost.
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, Math.min(LONGEST_BLOCK_MS, giveUpAfter.toMillis() / 2));
        settings.put(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                (int) Math.max(giveUpAfter.toMillis(), REQUEST_TIMEOUT_MS));
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
        settings.put(ProducerConfig.METADATA_MAX_AGE_CONFIG, PRODUCER_METADATA_AGE_MS);
        return settings;
    }

    /** For heartbeats. After a longer block in one send, the guard would take the services for restarting. */
    public Map<String, Object> heartbeats(Duration giveUpAfter) {
        Map<String, Object> settings = producer("beats", giveUpAfter);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, Math.min(LONGEST_HEARTBEAT_BLOCK_MS, giveUpAfter.toMillis() / 2));
        return settings;
    }

    /** For consumers of partitions assigned by hand: committed records only, and no position that sets itself. */
    public Map<String, Object> reader(String use) {
        Map<String, Object> settings = common(use);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_BLOCK_MS);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        return settings;
    }

    /** As {@link #reader}, for one that waits all its life for the next decision or order: it asks half as often. */
    public Map<String, Object> quietReader(String use) {
        Map<String, Object> settings = reader(use);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, QUIET_FETCH_WAIT_MS);
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS + QUIET_FETCH_WAIT_MS - FETCH_WAIT_MS);
        return settings;
    }

    /**
     * For Kafka Streams: exactly once, internal topics as durable as our own, the client settings under their prefixes.
     * Application id, state folder, and where to begin without a committed position are the caller's. Standbys are
     * set on the brokers ({@code group.streams.num.standby.replicas}), as the streams protocol wants it.
     */
    public Map<String, Object> streams() {
        Map<String, Object> settings = new HashMap<>(common("streams"));
        settings.put("group.protocol", "streams");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", 50);
        settings.put("num.stream.threads", 1);
        // The brokers store this with the topology, and refuse a member that names another one.
        settings.put("replication.factor", 3);
        settings.put("topic.min.insync.replicas", 2);
        settings.put("topic.flush.messages", 1);
        settings.put("ensure.explicit.internal.resource.naming", true);
        // Streams must not wait for a silent input: the order of the inputs is that of their arrival, and journalled.
        settings.put("max.task.idle.ms", -1);
        Map.of(
                        ProducerConfig.LINGER_MS_CONFIG, (Object) 0,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, LONGEST_BLOCK_MS,
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, LONGEST_BLOCK_MS,
                        ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS,
                        ProducerConfig.METADATA_MAX_AGE_CONFIG, STANDBY_METADATA_AGE_MS,
                        ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES)
                .forEach((key, value) -> settings.put("producer." + key, value));
        settings.put("consumer." + ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS);
        settings.put("consumer." + ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_BLOCK_MS);
        // On a standby it has no partitions, and then looks for some after each back-off (AsyncKafkaConsumer.pollForFetches).
        settings.put("main.consumer." + ConsumerConfig.RETRY_BACKOFF_MS_CONFIG, RETRY_BACKOFF_MAX_MS);
        // It asks the leader it knows where a changelog ends, and waits for this long for one that is dead by now.
        settings.put("admin." + CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        settings.put("admin." + CommonClientConfigs.METADATA_MAX_AGE_CONFIG, STANDBY_METADATA_AGE_MS);
        return settings;
    }
}
