package dev.holdfast.quorum.topology;

import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.encoding.journal.EntityCodec;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Writes down, after the last stage, what was consumed and decided; what goes out then quotes what was written. */
final class Journalling extends ContextualProcessor<String, Step, String, Step> {

    private final ValueCodec journal;
    private final EntityCodec entities;
    private final OutputLimits limits;

    Journalling(ValueCodec journal, EntityCodec entities) {
        this.journal = journal;
        this.entities = entities;
        this.limits = new OutputLimits(journal, entities);
    }

    @Override
    public void process(Record<String, Step> record) {
        Step step = record.value();
        if (step.attempt(() -> write(step))) {
            context().forward(record);
        }
    }

    private void write(Step step) {
        if (step.isRefusable()) {
            limits.check(step);
        }
        step.journal().write(
                step.record(), step.reading().input().body().summary(), step.turn().decisions(),
                step.turn().state(), journal, entities);
    }
}
