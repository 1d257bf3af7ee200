package dev.holdfast.quorum.internals;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.internals.AsyncKafkaConsumer;
import org.apache.kafka.clients.consumer.internals.RequestManagers;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.internals.ConsumerWrapper;

/**
 * Gives the consumer of Kafka Streams a {@link HeartbeatWait}. The node runs before its guests, so threads that spin while a broker is
 * silent would take the processors from them. Kafka has no setting for this, so it reaches into private fields. {@code
 * HeartbeatWaitTest} fails when a new Kafka moves them, or no longer needs this.
 */
public final class WaitingConsumer extends ConsumerWrapper {
    /** The setting of Kafka Streams that names this class. */
    public static final String SETTING = StreamsConfig.InternalConfig.INTERNAL_CONSUMER_WRAPPER;

    /** Called before the consumer subscribes, so it has sent no heartbeat yet. */
    @Override
    public void wrapConsumer(
            AsyncKafkaConsumer<byte[], byte[]> consumer,
            Map<String, Object> settings,
            Optional<StreamsRebalanceData> rebalanceData) {
        super.wrapConsumer(consumer, settings, rebalanceData);
        HeartbeatWait wait = new HeartbeatWait(
                Time.SYSTEM,
                milliseconds(settings, ConsumerConfig.RETRY_BACKOFF_MS_CONFIG),
                milliseconds(settings, ConsumerConfig.RETRY_BACKOFF_MAX_MS_CONFIG));
        try {
            Object thread = read(read(consumer, "applicationEventHandler"), "networkThread");
            RequestManagers managers = (RequestManagers) read(thread, "requestManagers");
            Object heartbeats = managers.streamsGroupHeartbeatRequestManager.orElseThrow();
            field(heartbeats, "heartbeatRequestState").set(heartbeats, wait);
        } catch (ReflectiveOperationException moved) {
            throw new IllegalStateException("this version of Kafka is not the one that Holdfast was built for", moved);
        }
    }

    private static long milliseconds(Map<String, Object> settings, String name) {
        return Long.parseLong(settings.get(name).toString());
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
