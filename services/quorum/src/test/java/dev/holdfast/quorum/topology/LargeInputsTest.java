package dev.holdfast.quorum.topology;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.encoding.DeadLetter;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * After each of these inputs the next command is answered, all that is written fits its topic, and the journal replays.
 */
class LargeInputsTest {

    private static final int MB = 1_000_000;
    private static final int HEAD = 5;

    private final PlayedCluster cluster = PlayedCluster.started();
    private final Random random = new Random(42);

    @AfterEach
    void decisionsGoOn() {
        try (cluster) {
            OperatorCommand next = command();
            cluster.send(TopicCatalogue.OPERATOR_COMMANDS, "none", next);

            assertThat(cluster.last(CommandAnswered.class).commandId()).isEqualTo(next.id());
            for (Topic topic : TopicCatalogue.ALL.stream()
                    .filter(not(TopicCatalogue.INPUTS::contains))
                    .toList()) {
                assertThat(cluster.written(topic).stream()
                                .mapToLong(LargeInputsTest::size)
                                .max()
                                .orElse(0))
                        .as("the largest record on %s", topic)
                        .isLessThan(topic.maxMessageBytes());
            }
            assertThat(new Replay(cluster.codecs())
                            .run(cluster.journalValues().iterator())
                            .isSound())
                    .isTrue();
        }
    }

    /** As a broker of an older release hands them over. */
    @Test
    void aLargeKeyValueOrHeaderOnAnyTopicEndsAsADeadLetter() {
        int sent = 0;
        for (Topic topic : TopicCatalogue.INPUTS) {
            for (int bulk = 0; bulk < 3; bulk++) {
                byte[] large = new byte[sent == 1 ? 5 * MB : random.nextInt(64 * 1024 + 1, 2 * MB)];
                RecordHeaders headers = new RecordHeaders();
                headers.add("ce_subject", bulk == 2 ? large : little());

                cluster.pipe(
                        topic, new TestRecord<>(bulk == 0 ? large : little(), bulk == 1 ? large : little(), headers));

                assertThat(letters()).hasSize(++sent);
            }
        }
        // The journal keeps no headers of the heartbeat log.
        assertThat(letters())
                .filteredOn(letter -> letter.reason().startsWith("too large: "))
                .hasSize(sent - 1);
    }

    @Test
    void aDateThatTheJournalCannotHoldIsLeftOut() {
        OperatorCommand command = command();
        ProducerRecord<byte[], byte[]> record =
                cluster.encoder.record(TopicCatalogue.OPERATOR_COMMANDS, "none", command);
        record.headers().remove("ce_time").add("ce_time", Instant.MAX.toString().getBytes(UTF_8));

        cluster.pipe(
                TopicCatalogue.OPERATOR_COMMANDS, new TestRecord<>(record.key(), record.value(), record.headers()));

        assertThat(cluster.last(CommandAnswered.class).commandId()).isEqualTo(command.id());
    }

    @Test
    void aLengthOfAGigabyteAnywhereInAValueTakesNoMemory() {
        cluster.failover();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (Consumed real : samples()) {
            for (int at = HEAD; at < real.value().length; at++) {
                byte[] value = Arrays.copyOf(real.value(), at + 20);
                System.arraycopy(new byte[] {-2, -1, -1, -1, 7}, 0, value, at, 5);
                long before = threads.getCurrentThreadAllocatedBytes();

                cluster.codecs().named(real.at().topic()).orElseThrow().decode(value);

                assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20 * MB);
            }
        }
    }

    @Test
    void anyFieldOfARealRecordMayFillTheRecord() throws IOException {
        cluster.failover();
        SchemaCatalogue schemas = SchemaCatalogue.load();
        for (Consumed real : samples()) {
            Topic topic = TopicCatalogue.named(real.at().topic()).orElseThrow();
            Schema schema = schemas.current(topic);
            List<Place> places = new ArrayList<>();
            IndexedRecord value = new GenericDatumReader<IndexedRecord>(schema)
                    .read(
                            null,
                            DecoderFactory.get().binaryDecoder(real.value(), HEAD, real.value().length - HEAD, null));
            collect(value, places);
            for (Place place : places) {
                Object before = place.record().get(place.field());
                place.record().put(place.field(), filled(before));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                out.write(real.value(), 0, HEAD);
                new GenericDatumWriter<IndexedRecord>(schema)
                        .write(value, EncoderFactory.get().directBinaryEncoder(out, null));
                place.record().put(place.field(), before);

                cluster.sendRaw(topic, real.key(), out.toByteArray());
            }
        }
    }

    @Test
    void commandsWithLongIdsDoNotFillTheState() {
        for (int i = 0; i < 20; i++) {
            cluster.send(TopicCatalogue.OPERATOR_COMMANDS, "none", command("x".repeat(60_000) + i % 10 + i / 10));
        }

        assertThat(letters())
                .hasSize(20)
                .extracting(DeadLetter::reason)
                .containsOnly("too large: its id would take 60002 bytes, the limit is 256");
    }

    /** A field of a record. */
    private record Place(IndexedRecord record, int field) {}

    private static void collect(IndexedRecord record, List<Place> places) {
        for (Schema.Field field : record.getSchema().getFields()) {
            Object value = record.get(field.pos());
            if (value instanceof IndexedRecord inner) {
                collect(inner, places);
            } else if (filled(value) != value && holdsText(field.schema(), value)) {
                places.add(new Place(record, field.pos()));
            }
        }
    }

    /** An empty list or map can be filled only with text. */
    private static boolean holdsText(Schema schema, Object value) {
        return switch (value) {
            case List<?> list
            when list.isEmpty() ->
                schema.getType() == Schema.Type.ARRAY && schema.getElementType().getType() == Schema.Type.STRING;
            case Map<?, ?> map
            when map.isEmpty() ->
                schema.getType() == Schema.Type.MAP && schema.getValueType().getType() == Schema.Type.STRING;
            default -> true;
        };
    }

    private static Object filled(Object value) {
        return switch (value) {
            case CharSequence _ -> "x".repeat(60_000);
            case List<?> list ->
                list.isEmpty() || list.getFirst() instanceof CharSequence
                        ? Collections.nCopies(12_000, "")
                        : Collections.nCopies(500, list.getFirst());
            case Map<?, ?> map -> {
                Map<String, Object> many = new HashMap<>();
                for (int i = 0; i < (map.isEmpty() ? 2_000 : 1_500); i++) {
                    many.put(
                            String.valueOf(i),
                            map.isEmpty() ? "" : map.values().iterator().next());
                }
                yield many;
            }
            case null, default -> value;
        };
    }

    /** One record of each length from each topic, and the last heartbeat. */
    private List<Consumed> samples() {
        Map<String, Consumed> kinds = new TreeMap<>();
        for (Consumed each : cluster.consumed()) {
            boolean isBeat = each.at().topic().equals(TopicCatalogue.NODE_HEARTBEATS.name());
            kinds.put(each.at().topic() + (isBeat ? "" : each.value().length), each);
        }
        return List.copyOf(kinds.values());
    }

    private List<DeadLetter> letters() {
        return cluster.bodies(TopicCatalogue.DEAD_LETTERS, DeadLetter.class);
    }

    private byte[] little() {
        return random.nextBoolean() ? null : new byte[random.nextInt(2)];
    }

    private static OperatorCommand command() {
        return command(UUID.randomUUID().toString());
    }

    private static OperatorCommand command(String id) {
        return new OperatorCommand(id, "test", "test", Instant.EPOCH, new OperatorCommand.RequestStart("none"));
    }

    private static long size(TestRecord<byte[], byte[]> record) {
        long size =
                (record.key() == null ? 0 : record.key().length) + (record.value() == null ? 0 : record.value().length);
        for (Header header : record.headers()) {
            size += header.key().length() + header.value().length;
        }
        return size;
    }
}
