package dev.holdfast.broker.input;

import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import kafka.network.RequestChannel;
import kafka.server.ApiRequestHandler;
import kafka.server.KafkaRequestHandlerPool;
import kafka.server.KafkaRequestHandlerPoolFactory;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.network.Request;
import org.apache.kafka.server.common.RequestLocal;

/**
 * Holds what is written to the decision maker's input topics, and to those of programs, to {@link BatchLimits},
 * before Kafka sees the request. So
 * no reader of any release has to unpack more. {@code compression.type=uncompressed} would not do: the broker would
 * unpack it all into its heap.
 */
public final class InputFilter extends KafkaRequestHandlerPoolFactory {

    /** More than fit into a batch that is not compressed. No heartbeat is decided upon until a batch is done. */
    static final int MOST_RECORDS = 10_000;

    /** A batch this small that is not compressed is within all limits. */
    private static final int HARMLESS_BYTES = 2 * BatchLimits.MOST_HEADERS;

    private final Function<Uuid, Optional<String>> names;

    /** @param names of topics, by their ids */
    public InputFilter(Function<Uuid, Optional<String>> names) {
        this.names = names;
    }

    @Override
    public KafkaRequestHandlerPool createPool(
            int node, RequestChannel channel, ApiRequestHandler kafka, Time time, int threads, String role) {
        ApiRequestHandler filtered = new ApiRequestHandler() {
            @Override
            public void handle(Request request, RequestLocal local) {
                if (request.header().apiKey() != ApiKeys.PRODUCE || admit(request, channel)) {
                    kafka.handle(request, local);
                }
            }

            @Override
            public void tryCompleteActions() {
                kafka.tryCompleteActions();
            }
        };
        return super.createPool(node, channel, filtered, time, threads, role);
    }

    /** False if the request was refused and answered. */
    private boolean admit(Request request, RequestChannel channel) {
        ProduceRequest produce = request.body(ProduceRequest.class);
        try {
            produce.data().topicData().forEach(this::filter);
            return true;
        } catch (ApiException refused) {
            if (produce.acks() == 0) {
                channel.sendNoOpResponse(request);
            } else {
                channel.sendResponse(request, produce.getErrorResponse(0, refused));
            }
            return false;
        }
    }

    /** @throws ApiException if a batch is refused */
    void filter(TopicProduceData data) {
        String name = data.name().isEmpty() ? names.apply(data.topicId()).orElse("") : data.name();
        for (Topic topic : TopicCatalogue.INPUTS) {
            if (topic.name().equals(name)) {
                BatchLimits limits = new BatchLimits(topic.maxMessageBytes(), topic.isCompacted());
                data.partitionData().forEach(partition -> filter(name, limits, partition));
            }
        }
        if (GatewayTopics.isOfRequests(name)) {
            data.partitionData()
                    .forEach(partition -> filter(name, new BatchLimits(GatewayTopics.REQUEST_BYTES, false), partition));
        }
    }

    private static void filter(String topic, BatchLimits limits, PartitionProduceData partition) {
        try {
            firstBatch(limits, partition).ifPresent(batch -> shorten(topic, limits, batch, partition));
        } catch (ApiException refused) {
            throw refused;
        } catch (RuntimeException broken) {
            throw new InvalidRecordException("The batch cannot be unpacked: " + broken);
        }
    }

    /**
     * Empty also where Kafka refuses it without unpacking: more than one batch, another format, too large, a wrong
     * checksum.
     */
    private static Optional<DefaultRecordBatch> firstBatch(BatchLimits limits, PartitionProduceData partition) {
        if (!(partition.records() instanceof MemoryRecords records)) {
            return Optional.empty();
        }
        Iterator<MutableRecordBatch> batches = records.batchIterator();
        return batches.hasNext()
                        && batches.next() instanceof DefaultRecordBatch batch
                        && (batch.isCompressed() || batch.sizeInBytes() > HARMLESS_BYTES)
                        && batch.sizeInBytes() <= limits.recordBytes()
                        && !batches.hasNext()
                        && batch.isValid()
                ? Optional.of(batch)
                : Optional.empty();
    }

    private static void shorten(
            String topic, BatchLimits limits, DefaultRecordBatch batch, PartitionProduceData partition) {
        if (batch.countOrNull() > MOST_RECORDS) {
            throw new RecordBatchTooLargeException("The batch for " + topic + " has " + batch.countOrNull()
                    + " records. Send at most " + MOST_RECORDS + " at once.");
        }
        try {
            limits.shorten(batch).ifPresent(shorter -> partition.setRecords(MemoryRecords.readableRecords(shorter)));
        } catch (IOException broken) {
            throw new InvalidRecordException("The batch cannot be unpacked: " + broken);
        }
    }
}
