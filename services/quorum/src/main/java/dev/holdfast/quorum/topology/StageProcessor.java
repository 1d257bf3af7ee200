package dev.holdfast.quorum.topology;

import dev.holdfast.core.decide.Stage;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Runs one stage of the core. */
final class StageProcessor extends ContextualProcessor<String, Step, String, Step> {

    private final Stage stage;

    StageProcessor(Stage stage) {
        this.stage = stage;
    }

    @Override
    public void process(Record<String, Step> record) {
        Step step = record.value();
        if (step.attempt(() -> stage.run(step.turn()))) {
            context().forward(record);
        }
    }
}
