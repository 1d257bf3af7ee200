package dev.holdfast.messaging;

import dev.holdfast.encoding.Received;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/** Reads our topics through a consumer that the caller assigns, owns and closes; one thread, as the consumer. */
public final class TopicReader {

    private final Consumer<byte[], byte[]> consumer;
    private final RecordDecoder decoder;

    public TopicReader(Consumer<byte[], byte[]> consumer, RecordDecoder decoder) {
        this.consumer = consumer;
        this.decoder = decoder;
    }

    /**
     * What came within that time, each topic in the order of its offsets. Throws what {@link Consumer#poll} throws, and
     * nothing for what stands in a record.
     */
    public List<Received> poll(Duration atMost) {
        List<Received> received = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(atMost)) {
            received.add(decoder.decode(record));
        }
        return received;
    }

    /**
     * The same, but where the next record was deleted because it was old, it goes on with the oldest one that is kept: for
     * readers of orders, which may begin long after their first one. They then get first what they have kept of the deleted ones.
     */
    public List<Received> pollKept(Duration atMost, KeptOrders kept) {
        try {
            List<Received> read = poll(atMost);
            read.forEach(kept::note);
            return read;
        } catch (OffsetOutOfRangeException gone) {
            Map<TopicPartition, Long> oldest = consumer.beginningOffsets(gone.partitions());
            List<Received> restored = new ArrayList<>();
            gone.offsetOutOfRangePartitions().forEach((partition, next) -> {
                if (next >= oldest.get(partition)) {
                    // It lies behind the end: the log has lost records, which nobody may pass over.
                    throw gone;
                }
                consumer.seek(partition, oldest.get(partition));
                restored.addAll(kept.between(partition.topic(), next, oldest.get(partition)));
            });
            return restored;
        }
    }
}
