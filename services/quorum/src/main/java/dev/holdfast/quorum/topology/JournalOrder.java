package dev.holdfast.quorum.topology;

import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.CloudEvent;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.input.KeptHeaders;
import dev.holdfast.encoding.input.Reading;
import dev.holdfast.encoding.input.SchemaGate;
import dev.holdfast.encoding.input.SignatureGate;
import dev.holdfast.encoding.input.SizeGate;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.encoding.journal.JournalLines;
import dev.holdfast.quorum.internals.CommittedEntries;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first processor: decides the one order in which inputs count, and owns the state. Forwarding is a call, so
 * when it returns everything downstream has happened and what changed can be stored.
 */
final class JournalOrder implements Processor<byte[], byte[], String, Step> {

    private static final Logger LOG = LoggerFactory.getLogger(JournalOrder.class);
    private static final int LONGEST_REASON = 4_000;

    private final SignatureGate gate;
    private final SchemaGate schemas;
    private final InputReader reader;
    private final EntityCodec entities;
    private final CheckpointPlan checkpoints;
    private ProcessorContext<String, Step> context;
    private Commits commits;
    private CommittedEntries committed;
    private EntityStore store;
    private ClusterState state;
    private JournalHead head;

    JournalOrder(
            SignatureGate gate, SchemaGate schemas, InputReader reader, EntityCodec entities, CheckpointPlan checkpoints) {
        this.gate = gate;
        this.schemas = schemas;
        this.reader = reader;
        this.entities = entities;
        this.checkpoints = checkpoints;
    }

    @Override
    public void init(ProcessorContext<String, Step> context) {
        this.context = context;
        this.commits = new Commits(context);
        this.store = new EntityStore(context.getStateStore(QuorumTopology.STORE), entities);
        EntityStore.Stored stored = store.load();
        this.state = stored.state();
        this.head = stored.head();
        this.committed = new CommittedEntries(context);
        committed.requireRestored(head);
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        Consumed passed = gate.pass(schemas.pass(SizeGate.pass(consumed(record))), state.settings());
        Step step = decide(passed, record.timestamp());
        Throwable failure = step.failure().get();
        if (failure != null) {
            if (!(failure instanceof OutputLimits.Exceeded)) {
                LOG.error("{} is refused, because the decision on it failed", passed.at(), failure);
            }
            step = decide(passed.refused(reasonOf(failure)), record.timestamp());
        }
        ClusterState next = step.turn().state();
        store.save(state, next, step.journal().head());
        state = next;
        head = step.journal().head();
        committed.advanceTo(head);
        commits.after(step);
    }

    private Step decide(Consumed record, long timestamp) {
        Reading reading = reader.read(record);
        String refusal = reading.refused().map(Received.Undecodable::sentence).orElse("");
        if (refusal.length() > 2 * LONGEST_REASON) {
            // It may name each of many thousand wrong entries, in megabytes.
            return decide(record.refused(shortened(refusal)), timestamp);
        }
        Step step = Step.begin(
                state, InputReader.journalled(record, reading), reading, new JournalLines(head, checkpoints, now()));
        context.forward(new Record<>(reading.input().key(), step, timestamp));
        return step;
    }

    private static String reasonOf(Throwable failure) {
        return shortened(failure instanceof OutputLimits.Exceeded
                ? "too large: " + failure.getMessage()
                : "the decision on it failed: " + failure);
    }

    private static String shortened(String reason) {
        return reason.length() <= LONGEST_REASON ? reason : reason.substring(0, LONGEST_REASON) + "…";
    }

    /** Whether the journal can hold that date, in milliseconds. */
    private static boolean isWritable(Instant time) {
        return Math.abs(time.getEpochSecond()) < Long.MAX_VALUE / 1_000;
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.currentSystemTimeMs());
    }

    private Consumed consumed(Record<byte[], byte[]> record) {
        RecordMetadata metadata = context.recordMetadata()
                .orElseThrow(() -> new IllegalStateException("only records of topics are processed"));
        Map<String, byte[]> headers = new HashMap<>();
        for (Header header : record.headers()) {
            if (header.value() != null) {
                headers.put(header.key(), header.value());
            }
        }
        // Streams gives its own constant timestamp here; the writer's clock stands in ce_time as well.
        Instant recordedAt = CloudEvent.from(headers::get)
                .map(CloudEvent::time)
                .filter(JournalOrder::isWritable)
                .orElse(Instant.EPOCH);
        headers.keySet().removeIf(name -> !KeptHeaders.include(metadata.topic(), name));
        return new Consumed(new Position(metadata.topic(), metadata.offset()), recordedAt, record.key(),
                record.value(), headers);
    }
}
