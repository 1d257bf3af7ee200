package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.ReportWriter;
import dev.holdfast.messaging.Source;
import dev.holdfast.messaging.TopicWriter;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class RoutineReportsTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);

    @Test
    void aLongCutLeavesOneReportOfEachKindForEachGuestAndTarget() {
        Stream<ReplicaReport> reports = LongStream.range(0, 1000)
                .mapToObj(RoutineReportsTest::snapshot)
                .flatMap(snapshot ->
                        Stream.of(taken(snapshot, false, null), failed("b", snapshot), failed("c", snapshot)));

        assertThat(reports.map(report -> RoutineReports.subjectOf(report).orElseThrow())
                        .distinct())
                .hasSize(3);
    }

    @Test
    void theReportOfAMirrorWaitsOnceAndGivesWayToNoOther() {
        Stream<ReplicaReport> reports = LongStream.of(1, 1, 1, 2, 2)
                .mapToObj(generation -> new Mirror(1, generation, Mirror.Stage.LOST, "b", null, "gone", 0))
                .map(mirror -> new ReplicaReport.MirrorReport("db", "a", FIRST, mirror));

        assertThat(reports.map(report -> RoutineReports.subjectOf(report).orElseThrow())
                        .distinct())
                .hasSize(2);
    }

    @Test
    void whatAPersonOrAMoveWaitsForIsNeverReplaced() {
        assertThat(Stream.of(
                        taken(snapshot(1), true, null),
                        taken(snapshot(1), false, "command-1"),
                        new ReplicaReport.SnapshotDropped("db", "a", FIRST, 1, 0, "busy", null, "command-1"),
                        failed("b", null),
                        new ReplicaReport.ReplicaPromoted("db", "a", FIRST, 2, snapshot(1))))
                .allSatisfy(
                        report -> assertThat(RoutineReports.subjectOf(report)).isEmpty());
    }

    private static Snapshot snapshot(long sequence) {
        return new Snapshot("s" + sequence, 1, sequence, Duration.ofSeconds(sequence), "a", FIRST);
    }

    private static ReplicaReport taken(Snapshot snapshot, boolean last, String command) {
        return new ReplicaReport.SnapshotTaken("db", "a", FIRST, snapshot, 0, last, 0, null, null, command);
    }

    private static ReplicaReport failed(String target, Snapshot snapshot) {
        return new ReplicaReport.ReplicationFailed("db", "a", FIRST, target, "no route", 1, snapshot, null);
    }

    @Test
    void aTargetInALongCutKeepsFewReportsAndTheOneOfItsNewestReplica() {
        MockProducer<byte[], byte[]> stalled =
                new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
        Codecs codecs = Codecs.derivingIds();
        RecordEncoder encoder =
                new RecordEncoder(codecs, new Source("test", "b", "replication"), InstantSource.system());
        try (ReportWriter<ReplicaReport> writer = new ReportWriter<>(
                new TopicWriter<>(TopicCatalogue.REPLICA_REPORTS, stalled, encoder),
                ReplicaReport::guest,
                RoutineReports::subjectOf,
                "reports")) {
            // The last is an old, named one.
            LongStream.concat(LongStream.rangeClosed(1, 5000), LongStream.of(400))
                    .forEach(sequence -> writer.file(
                            new ReplicaReport.Replicated("db", "b", FIRST, snapshot(sequence), 1, Duration.ZERO)));
            while (!writer.isDone()) {
                stalled.completeNext();
                Thread.yield();
            }
        }

        assertThat(stalled.history())
                .extracting(sent -> (Decoded.Value)
                        codecs.of(TopicCatalogue.REPLICA_REPORTS).decode(sent.value()))
                .extracting(read ->
                        ((ReplicaReport.Replicated) read.body()).snapshot().sequence())
                .hasSizeLessThan(300)
                .startsWith(1L, 2L, 3L)
                .endsWith(5000L);
    }
}
