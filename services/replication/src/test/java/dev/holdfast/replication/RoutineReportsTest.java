package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
}
