package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.encoding.journal.JournalLines;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which steps get a commit of their own, and when. */
class CommitsTest {

    private static final Codecs CODECS = Codecs.derivingIds();

    private final MockProcessorContext<Void, Void> context = new MockProcessorContext<>();
    private final Commits commits = new Commits(context);
    private ClusterState state = ClusterState.EMPTY;
    private JournalHead head = JournalHead.NONE;
    private long beats;
    private long settingsRecords;

    @BeforeEach
    void formCluster() {
        context.setCurrentSystemTimeMs(0);
        commits.after(settings());
        commits.after(heartbeat());
        context.resetCommit();
    }

    @Test
    void theHeartbeatsOfASmallClusterAskForNoCommit() {
        for (int beat = 0; beat < 600; beat++) {
            context.setCurrentSystemTimeMs(beat * 167L);
            commits.after(heartbeat());
        }

        assertThat(context.committed()).isFalse();
        assertThat(context.scheduledPunctuators()).isEmpty();
    }

    @Test
    void heartbeatsThatCouldFillABatchAreCommittedSoon() {
        for (int beat = 0; beat < 60; beat++) {
            commits.after(heartbeat());
        }

        assertThat(context.committed()).isFalse();
        assertThat(context.scheduledPunctuators()).hasSize(1);
    }

    @Test
    void refusalsShareOneCommitWhichNeedsNoFurtherInput() {
        commits.after(garbage());
        commits.after(garbage());
        assertThat(context.committed()).isFalse();
        assertThat(context.scheduledPunctuators()).hasSize(1);
        MockProcessorContext.CapturedPunctuator due =
                context.scheduledPunctuators().getFirst();
        assertThat(due.getInterval()).isEqualTo(Commits.SOON);

        due.getPunctuator().punctuate(Commits.SOON.toMillis());

        assertThat(context.committed()).isTrue();
        assertThat(due.cancelled()).isTrue();
        commits.after(garbage());
        assertThat(context.scheduledPunctuators()).hasSize(2);
    }

    @Test
    void aDecisionIsCommittedAtOnceWithAllThatWaited() {
        commits.after(garbage());

        commits.after(heartbeatOf("b"));

        assertThat(context.committed()).isTrue();
        assertThat(context.scheduledPunctuators())
                .singleElement()
                .matches(MockProcessorContext.CapturedPunctuator::cancelled);
    }

    private Step settings() {
        ClusterSettings settings = new ClusterSettings(
                1,
                "cluster",
                "log",
                List.of("a", "b", "c"),
                Timing.FAST,
                ClusterSettings.COLD_START_WAIT,
                ClusterSettings.SUSPECT_ROUNDS,
                "who",
                "why");
        Topic topic = TopicCatalogue.CLUSTER_SETTINGS;
        return decided(topic, settingsRecords++, "cluster", CODECS.of(topic).encode(settings));
    }

    private Step garbage() {
        return decided(TopicCatalogue.CLUSTER_SETTINGS, settingsRecords++, "garbage", new byte[] {1, 2, 3});
    }

    private Step heartbeat() {
        return heartbeatOf("a");
    }

    private Step heartbeatOf(String node) {
        Heartbeat beat = new Heartbeat(
                node,
                "log",
                new Incarnation(1, 1),
                "boot",
                beats + 1,
                Map.of(),
                0,
                -1,
                Duration.ofMillis(beats + 1),
                Timing.FAST.lease(),
                Timing.FAST.wd(),
                "process",
                1,
                Map.of(),
                null,
                null,
                null);
        Topic topic = TopicCatalogue.NODE_HEARTBEATS;
        return decided(topic, beats++, node, CODECS.of(topic).encode(beat));
    }

    private Step decided(Topic topic, long offset, String key, byte[] value) {
        Consumed record = new Consumed(
                new Position(topic.name(), offset),
                Instant.EPOCH,
                key.getBytes(StandardCharsets.UTF_8),
                value,
                Map.of());
        Step step = Step.begin(
                state,
                record,
                new InputReader(CODECS).read(record),
                new JournalLines(head, CheckpointPlan.HOURLY, Instant.EPOCH));
        DecisionMaker.STAGES.forEach(stage -> stage.run(step.turn()));
        state = step.turn().state();
        step.journal()
                .write(
                        record,
                        "",
                        step.turn().decisions(),
                        state,
                        CODECS.of(TopicCatalogue.AUDIT_JOURNAL),
                        new EntityCodec(CODECS));
        head = step.journal().head();
        return step;
    }
}
