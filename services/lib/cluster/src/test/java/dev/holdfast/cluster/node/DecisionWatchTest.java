package dev.holdfast.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a node learns of the cluster by reading the log, and what it writes into its own. */
class DecisionWatchTest {

    private static final TopicPartition STATE = new TopicPartition(TopicCatalogue.CLUSTER_STATE.name(), 0);
    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final TopicPartition SETTINGS = new TopicPartition(TopicCatalogue.CLUSTER_SETTINGS.name(), 0);
    private static final Decision FENCED = new Decision(
            23, new Cause(Rule.R6_SILENCE, new Position("node.heartbeats", 7), 7, List.of()),
            new NodeEvent.NodeFenced("b", new Incarnation(1, 1), "silent for 11 s"));

    private static final GuestSpec DB = GuestSpec.builder()
            .set(GuestSpec::name, "db")
            .set(GuestSpec::command, List.of("run"))
            .set(GuestSpec::volume, VolumeKind.DIRECTORY)
            .set(GuestSpec::port, 9000)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    private final Codecs codecs = Codecs.derivingIds();
    private final RecordEncoder encoder =
            new RecordEncoder(codecs, new Source("demo", "a", "quorum"), InstantSource.fixed(Instant.EPOCH));
    private final List<Decision> told = new ArrayList<>();
    private final List<RegisteredSchemas> inForce = new ArrayList<>();
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private long nanos = 1;
    private final DecisionWatch watch = new DecisionWatch(new RecordDecoder(codecs), told::add, inForce::add, () -> nanos);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void begin() {
        lines.start();
        ((Logger) LoggerFactory.getLogger(DecisionWatch.class)).addAppender(lines);
        consumer.updateBeginningOffsets(Map.of(STATE, 0L, EVENTS, 0L, SETTINGS, 0L));
        consumer.updateEndOffsets(Map.of(STATE, 1L, EVENTS, 5L, SETTINGS, 1L));
        watch.position(consumer);
    }

    @AfterEach
    void end() {
        ((Logger) LoggerFactory.getLogger(DecisionWatch.class)).detachAppender(lines);
        consumer.close();
    }

    @Test
    void eachDecisionIsOneLineAndToldOnce() {
        put(EVENTS, 5, "b", encode(TopicCatalogue.CLUSTER_EVENTS, FENCED));

        watch.read();
        watch.read();

        assertThat(told).containsExactly(FENCED);
        assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage).containsExactly(
                "decision=23 type=NodeFenced entity=b rule=R6_SILENCE b/1.1 fenced: silent for 11 s");
    }

    @Test
    void theNewestStateOfANodeCountsUntilItIsRemoved() {
        String key = StateKey.node("b");
        put(STATE, 0, key, encode(TopicCatalogue.CLUSTER_STATE, NodeState.absent("b")));
        watch.read();
        assertThat(watch.nodes()).containsOnlyKeys("b");

        put(STATE, 1, key, null);
        watch.read();

        assertThat(watch.nodes()).isEmpty();
    }

    @Test
    void itTellsWhichSchemasAreInForce() {
        RegisteredSchemas registered = RegisteredSchemas.byContent(SchemaCatalogue.load(), 2);
        put(SETTINGS, 0, RegisteredSchemas.KEY, encode(TopicCatalogue.CLUSTER_SETTINGS, registered));

        watch.read();

        assertThat(inForce).containsExactly(registered);
    }

    @Test
    void nothingIsKnownOfTheClusterBeforeItWasRead() {
        assertThat(watch.cluster()).isEmpty();
        assertThat(watch.lag()).isEmpty();
    }

    @Test
    void whatWasSupersededBeforeItsStartIsNeverShown() {
        consumer.updateEndOffsets(Map.of(STATE, 4L));
        put(STATE, 0, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STARTED)));
        put(STATE, 1, StateKey.node("b"), encode(TopicCatalogue.CLUSTER_STATE, NodeState.absent("b")));
        watch.read();
        watch.read();

        assertThat(watch.guest("db")).isEmpty();
        assertThat(watch.nodes()).isEmpty();
        assertThat(watch.updates()).as("old records do not show that the log works").isZero();

        put(STATE, 2, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STOPPED)));
        put(STATE, 3, StateKey.node("b"), null);
        watch.read();

        assertThat(watch.guest("db").orElseThrow().requested()).isEqualTo(RequestedState.STOPPED);
        assertThat(watch.nodes()).isEmpty();
    }

    @Test
    void aForeignRecordDoesNotHideTheStateBeforeIt() {
        consumer.updateEndOffsets(Map.of(STATE, 2L));
        // The mock hands each record out only once, unlike a log.
        for (int poll = 0; poll < 2; poll++) {
            put(STATE, 0, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STARTED)));
            put(STATE, 1, StateKey.guest("db"), new byte[] {'{', '}'});
            watch.read();
        }

        assertThat(watch.guests()).containsOnlyKeys("db");
    }

    @Test
    void onceItHasCaughtUpItShowsEachRecordAtOnce() {
        put(STATE, 0, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STARTED)));
        watch.read();

        consumer.updateEndOffsets(Map.of(STATE, 500L));
        put(STATE, 1, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STOPPED)));
        watch.read();

        assertThat(watch.guest("db").orElseThrow().requested()).isEqualTo(RequestedState.STOPPED);
    }

    @Test
    void itKnowsForHowLongAGuestHasBeenAsItIs() {
        String key = StateKey.guest("db");
        put(STATE, 0, key, encode(TopicCatalogue.CLUSTER_STATE, idle(RequestedState.STARTED)));
        watch.read();

        nanos += Duration.ofSeconds(20).toNanos();
        assertThat(watch.unchanged()).containsExactly(Map.entry("db", Duration.ofSeconds(20)));

        put(STATE, 1, key, null);
        watch.read();
        assertThat(watch.unchanged()).isEmpty();
    }

    @Test
    void itIsStuckWhenNoTurnComesForAMinute() {
        watch.read();
        nanos += DecisionWatch.STUCK.toNanos();
        assertThat(watch.isStuck()).isFalse();

        nanos++;
        assertThat(watch.isStuck()).isTrue();

        watch.read();
        assertThat(watch.isStuck()).isFalse();
    }

    @Test
    void itKnowsForHowLongAGuestHasRunHoweverOftenItsStateIsWritten() {
        GuestPhase running = new GuestPhase.Running(new Runner("a", new Incarnation(1, 1), 1), true, LogTimer.startingAfter(1));
        for (int offset = 0; offset < 2; offset++) {
            put(STATE, offset, StateKey.guest("db"), encode(TopicCatalogue.CLUSTER_STATE, new GuestState(
                    "db", DB, RequestedState.STARTED, false, running, List.of(), List.of(), null, Map.of(), Set.of(), null,
                    Map.of(), null, null, 0, Attempts.NONE, null, null, false, Replication.NONE)));
            watch.read();
            nanos += Duration.ofSeconds(20).toNanos();
        }

        assertThat(watch.history().running()).containsExactly(Map.entry("db", Duration.ofSeconds(40)));
    }

    private static GuestState idle(RequestedState requested) {
        return new GuestState(
                "db", DB, requested, false, new GuestPhase.Idle(), List.of(), List.of(), null, Map.of(), Set.of(), null,
                Map.of(), null, null, 0, Attempts.NONE, null, null, false, Replication.NONE);
    }

    private void put(TopicPartition partition, long offset, String key, byte[] value) {
        consumer.addRecord(new ConsumerRecord<>(
                partition.topic(), 0, offset, 0L, TimestampType.CREATE_TIME, 0, 0, RecordEncoder.keyBytes(key), value,
                encoder.headers(key, FENCED), Optional.empty()));
    }

    private byte[] encode(Topic topic, Record body) {
        return encoder.value(topic, body);
    }
}
