package dev.holdfast.broker.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.holdfast.core.message.Position;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.input.SizeGate;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.Crc32C;
import org.junit.jupiter.api.Test;

/** Whatever a client packs into a batch, what is stored is small when it is unpacked. */
class InputFilterTest {

    private static final int MB = 1_000_000;
    private static final int LIMIT = 64 * 1024;
    private static final Topic COMMANDS = TopicCatalogue.OPERATOR_COMMANDS;
    private static final SimpleRecord SMALL = record(bytes("db"), bytes("small"), new RecordHeader("h", bytes("v")));
    private static final byte[] ZEROS = new byte[2 * MB];
    /** About as much as each codec packs into 64 KiB. */
    private static final Map<CompressionType, Integer> MOST = Map.of(
            CompressionType.GZIP, 20 * MB,
            CompressionType.SNAPPY, MB,
            CompressionType.LZ4, 10 * MB,
            CompressionType.ZSTD, 100 * MB);

    private final InputReader reader = new InputReader(Codecs.derivingIds());

    @Test
    void aLargeRecordOfAnyCodecIsRefusedInLittleMemoryAndItsNeighboursStay() throws IOException {
        Random random = new Random(42);
        for (CompressionType codec : CompressionType.values()) {
            for (int round = 0; round < 8 && MOST.containsKey(codec); round++) {
                int size = round == 0 ? MOST.get(codec) : random.nextInt(LIMIT, MB);
                Topic topic = TopicCatalogue.INPUTS.get(random.nextInt(TopicCatalogue.INPUTS.size()));
                MemoryRecords sent = Batches.of(codec, 0, List.of(SMALL, large(size, random), SMALL));
                long before = allocated();

                MemoryRecords stored = stored(topic, sent);

                assertThat(allocated() - before).as("%s, %d bytes", codec, size).isLessThan(8 * MB);
                List<Record> records = Batches.read(stored);
                assertThat(records).extracting(Record::offset).containsExactly(0L, 1L, 2L);
                assertThat(List.of(records.getFirst(), records.getLast()))
                        .extracting(SimpleRecord::new)
                        .containsOnly(SMALL);
                assertThat(records.get(1).sizeInBytes()).isLessThan(1_000);
                assertThat(refusal(topic, records.get(1)))
                        .matches("too large: \\d+ bytes unpacked, the limit is 65536");
                assertThat(stored.firstBatch().producerId()).isEqualTo(Batches.PRODUCER);
            }
        }
    }

    @Test
    void whatIsWithinTheLimitsIsNotTouched() throws IOException {
        for (CompressionType codec : CompressionType.values()) {
            MemoryRecords sent =
                    Batches.of(codec, 0, List.of(SMALL, record(null, null), record(null, new byte[60_000])));

            assertThat(stored(COMMANDS, sent)).isSameAs(sent);
        }
    }

    @Test
    void aProgramsRequestIsLimitedToo() throws IOException {
        PartitionProduceData partition = new PartitionProduceData()
                .setRecords(Batches.of(CompressionType.ZSTD, 0, List.of(record(null, ZEROS))));

        new InputFilter(_ -> Optional.empty())
                .filter(new TopicProduceData().setName("requests.ci").setPartitionData(List.of(partition)));

        assertThat(Batches.read((MemoryRecords) partition.records()).getFirst().sizeInBytes())
                .isLessThan(1_000);
    }

    @Test
    void whatTheDecisionMakerWritesIsNotTouched() throws IOException {
        MemoryRecords sent = Batches.of(CompressionType.LZ4, 0, List.of(record(null, new byte[MB])));

        assertThat(stored(TopicCatalogue.AUDIT_JOURNAL, sent)).isSameAs(sent);
    }

    @Test
    void ofManyRecordsThatAreLargeTogetherTheFirstMegabyteStays() throws IOException {
        List<SimpleRecord> many = Collections.nCopies(1_700, record(bytes("db"), new byte[60_000]));

        List<Record> stored = Batches.read(stored(COMMANDS, Batches.of(CompressionType.ZSTD, 0, many)));

        assertThat(stored).hasSameSizeAs(many);
        assertThat(stored).filteredOn(record -> record.valueSize() == 60_000).hasSize(17);
        assertThat(refusal(COMMANDS, stored.getLast()))
                .isEqualTo("too large: its batch has over 1048576 bytes unpacked");
    }

    @Test
    void aBatchOfVeryManyRecordsIsRefused() throws IOException {
        MemoryRecords sent = Batches.of(CompressionType.GZIP, 0, Collections.nCopies(10_001, record(null, null)));

        assertThatThrownBy(() -> stored(COMMANDS, sent))
                .isInstanceOf(RecordBatchTooLargeException.class)
                .hasMessage("The batch for operator.commands has 10001 records. Send at most 10000 at once.");
    }

    @Test
    void veryManyEmptyHeadersAreTooLargeEvenUnpacked() throws IOException {
        Header[] headers =
                Collections.nCopies(30_000, new RecordHeader("", null)).toArray(Header[]::new);
        MemoryRecords sent = Batches.of(CompressionType.NONE, 0, List.of(record(null, null, headers)));

        Record stored = Batches.read(stored(COMMANDS, sent)).getFirst();

        assertThat(stored.headers()).isEmpty();
        assertThat(refusal(COMMANDS, stored)).isEqualTo("too large: 30000 headers, the limit is 256");
    }

    @Test
    void aNoteNeitherRemovesAGuestNorTakesThePlaceOfItsSpecification() throws IOException {
        SimpleRecord removal = record(bytes("db"), null, new RecordHeader("h", ZEROS));

        Record stored = Batches.read(
                        stored(TopicCatalogue.GUEST_SPECS, Batches.of(CompressionType.ZSTD, 0, List.of(removal))))
                .getFirst();

        assertThat(stored.hasValue()).isTrue();
        assertThat(Utils.utf8(stored.key())).isEqualTo("too large: db");
    }

    @Test
    void aSnappyBlockThatClaimsAGigabyteIsRefusedUnread() throws IOException {
        ByteBuffer bytes = Batches.of(CompressionType.SNAPPY, 0, List.of(SMALL)).buffer();
        bytes.put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD + 20, new byte[] {-1, -1, -1, -1, 3});
        int from = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
        bytes.putInt(DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(bytes, from, bytes.limit() - from));

        assertThatThrownBy(() -> stored(COMMANDS, MemoryRecords.readableRecords(bytes)))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("cannot hold 1073741823");
    }

    /** The bulk is in the key, the value or the headers; the other two are missing, empty or short. */
    private static SimpleRecord large(int size, Random random) {
        int bulk = size > ZEROS.length ? 2 : random.nextInt(3);
        Header[] headers = bulk != 2
                ? Record.EMPTY_HEADERS
                : Collections.nCopies(
                                Math.max(1, size / ZEROS.length),
                                new RecordHeader("ce_x", size > ZEROS.length ? ZEROS : new byte[size]))
                        .toArray(Header[]::new);
        return record(
                bulk == 0 ? new byte[size] : little(random), bulk == 1 ? new byte[size] : little(random), headers);
    }

    private static byte[] little(Random random) {
        return random.nextInt(3) == 0 ? null : new byte[random.nextInt(2) * random.nextInt(1_500)];
    }

    private static MemoryRecords stored(Topic topic, MemoryRecords sent) {
        PartitionProduceData partition = new PartitionProduceData().setRecords(sent);
        new InputFilter(_ -> Optional.of(topic.name()))
                .filter(new TopicProduceData().setTopicId(Uuid.ONE_UUID).setPartitionData(List.of(partition)));
        return (MemoryRecords) partition.records();
    }

    private String refusal(Topic topic, Record record) {
        Consumed consumed = new Consumed(
                new Position(topic.name(), record.offset()),
                Instant.EPOCH,
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                Map.of());
        return reader.read(SizeGate.pass(consumed)).refused().orElseThrow().reason();
    }

    private static long allocated() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private static SimpleRecord record(byte[] key, byte[] value, Header... headers) {
        return new SimpleRecord(1, key, value, headers);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
