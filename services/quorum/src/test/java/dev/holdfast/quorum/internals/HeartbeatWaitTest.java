package dev.holdfast.quorum.internals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.quorum.QuorumSettings;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.internals.HeartbeatRequestState;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeartbeatWaitTest {
    private static final long BACKOFF_MS = 100;
    private static final long INTERVAL_MS = 300;

    @Test
    void whileAHeartbeatHasNoAnswerTheMemberWaits() {
        assertThat(overdue(new HeartbeatWait(Time.SYSTEM, BACKOFF_MS, BACKOFF_MS)))
                .isEqualTo(BACKOFF_MS);
    }

    @Test
    void kafkaAloneWouldSpin() {
        HeartbeatRequestState plain =
                new HeartbeatRequestState(new LogContext(), Time.SYSTEM, 0, BACKOFF_MS, BACKOFF_MS, 0);

        assertThat(overdue(plain))
                .as("if Kafka waits by itself now, delete HeartbeatWait and WaitingConsumer")
                .isZero();
    }

    @Test
    void aHeartbeatThatIsDueIsNotDelayed() {
        HeartbeatWait wait = new HeartbeatWait(Time.SYSTEM, BACKOFF_MS, BACKOFF_MS);

        assertThat(wait.timeToNextHeartbeatMs(Time.SYSTEM.milliseconds())).isZero();
    }

    @Test
    void theConsumerOfKafkaStreamsGetsIt(@TempDir Path folder) throws ReflectiveOperationException {
        Properties settings = new Properties();
        settings.putAll(new QuorumSettings("demo", "a", new ClientSettings("127.0.0.1:1", "a"), folder).streams());
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("input");
        KafkaStreams streams = new KafkaStreams(topology.build(), settings);
        try {
            Object thread = ((List<?>) read(streams, "threads")).getFirst();

            assertThat(read(thread, "mainConsumer")).isInstanceOf(WaitingConsumer.class);
        } finally {
            streams.close(Duration.ZERO);
        }
    }

    /** What it says when the interval is over, and the last heartbeat is still under way. */
    private static long overdue(HeartbeatRequestState state) {
        state.updateHeartbeatIntervalMs(INTERVAL_MS);
        state.onSendAttempt(Time.SYSTEM.milliseconds());
        long laterMs = Time.SYSTEM.milliseconds() + 2 * INTERVAL_MS;
        assertThat(state.canSendRequest(laterMs)).isFalse();
        return state.timeToNextHeartbeatMs(laterMs);
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
