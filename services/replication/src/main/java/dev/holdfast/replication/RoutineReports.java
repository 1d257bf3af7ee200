package dev.holdfast.replication;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.messaging.ReportWriter;
import java.util.List;
import java.util.Optional;

/** The reports that come again and again while guests run. Of those that wait for the log, only the newest of a subject matters. */
final class RoutineReports {

    private RoutineReports() {}

    /** Empty for a report that somebody may be waiting for, or that no later one repeats. */
    static Optional<?> subjectOf(ReplicaReport report) {
        return switch (report) {
            case ReplicaReport.SnapshotTaken taken
            when !taken.last() && taken.command() == null -> Optional.of(List.of("taken", taken.guest()));
            case ReplicaReport.SnapshotDropped dropped
            when dropped.command() == null -> Optional.of(List.of("dropped", dropped.guest()));
            case ReplicaReport.ReplicationFailed failed
            when failed.snapshot() != null -> Optional.of(List.of("failed", failed.guest(), failed.target()));
            case ReplicaReport.TransferUnderWay transfer ->
                Optional.of(List.of("under way", transfer.guest(), transfer.target()));
            case ReplicaReport.DiskSizes sizes -> Optional.of(List.of("sizes", sizes.guest()));
            // It is filed again until the log shows it, and no other report takes its place.
            case ReplicaReport.MirrorReport mirror -> Optional.of(mirror);
            // A named snapshot whose report gives way is offered again, and so reported again.
            case ReplicaReport.Replicated stored ->
                Optional.of(new ReportWriter.Ranked(
                        List.of("stored", stored.guest()),
                        stored.snapshot().epoch(),
                        stored.snapshot().sequence()));
            default -> Optional.empty();
        };
    }
}
