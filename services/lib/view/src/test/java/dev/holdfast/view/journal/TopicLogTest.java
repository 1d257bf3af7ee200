package dev.holdfast.view.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.seek.JournalLog.Stored;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A topic from offset 10 to 100 with a record at each even offset, of which a poll passes seven offsets. */
class TopicLogTest {

    private static final TopicPartition JOURNAL = new TopicPartition(TopicCatalogue.AUDIT_JOURNAL.name(), 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none") {
        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            long from = position(JOURNAL);
            long to = Math.min(from + 7, 100);
            seek(JOURNAL, to);
            List<ConsumerRecord<byte[], byte[]>> records = LongStream.range(from, to)
                    .filter(offset -> offset % 2 == 0)
                    .mapToObj(offset -> new ConsumerRecord<byte[], byte[]>(JOURNAL.topic(), 0, offset, null, null))
                    .toList();
            return new ConsumerRecords<>(Map.of(JOURNAL, records), Map.of());
        }
    };

    @Test
    void eachReadGivesExactlyItsRangeInAnyOrder() {
        consumer.updateBeginningOffsets(Map.of(JOURNAL, 10L));
        consumer.updateEndOffsets(Map.of(JOURNAL, 100L));
        TopicLog log = new TopicLog(consumer);

        assertThat(List.of(log.begin(), log.end())).containsExactly(10L, 100L);
        assertThat(log.read(10, 13)).extracting(Stored::offset).containsExactly(10L, 12L);
        assertThat(log.read(13, 15)).extracting(Stored::offset).containsExactly(14L);
        assertThat(log.read(15, 26)).extracting(Stored::offset).containsExactly(16L, 18L, 20L, 22L, 24L);
        assertThat(log.read(12, 16)).extracting(Stored::offset).containsExactly(12L, 14L);
        assertThat(log.read(99, 100)).isEmpty();
        assertThat(log.read(96, 100)).extracting(Stored::offset).containsExactly(96L, 98L);
    }
}
