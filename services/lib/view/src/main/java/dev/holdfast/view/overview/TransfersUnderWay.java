package dev.holdfast.view.overview;

import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TopicTail;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The long transfers that nobody has reported the end of. */
public final class TransfersUnderWay {

    /** A transfer under way is spoken of every few seconds: some hundred guests would have to be copied between two words. */
    private static final long RECORDS = 1_000;

    private record Way(String guest, String target) {}

    private final Map<Way, TransferUnderWay> newest = new HashMap<>();

    /** Reads the end of the reports. */
    public static TransfersUnderWay read(ClusterAccess access) {
        TransfersUnderWay transfers = new TransfersUnderWay();
        try (TopicTail tail = access.tail(TopicCatalogue.REPLICA_REPORTS).fromLast(RECORDS)) {
            tail.readToEnd(received -> {
                if (received instanceof Received.Message message && message.body() instanceof ReplicaReport report) {
                    transfers.take(report);
                }
            });
        }
        return transfers;
    }

    /** What these say, and nothing else. */
    public static TransfersUnderWay of(List<ReplicaReport> reports) {
        TransfersUnderWay transfers = new TransfersUnderWay();
        reports.forEach(transfers::take);
        return transfers;
    }

    private void take(ReplicaReport report) {
        switch (report) {
            case TransferUnderWay transfer -> newest.put(new Way(transfer.guest(), transfer.target()), transfer);
            case ReplicaReport.Replicated arrived -> newest.remove(new Way(arrived.guest(), arrived.node()));
            case ReplicaReport.ReplicationFailed failed -> newest.remove(new Way(failed.guest(), failed.target()));
            case ReplicaReport.SnapshotTaken taken -> newest.remove(new Way(taken.guest(), taken.node()));
            case ReplicaReport.SnapshotDropped dropped -> newest.remove(new Way(dropped.guest(), dropped.node()));
            case ReplicaReport.MigrationReport over -> newest.keySet().removeIf(way -> way.guest().equals(over.guest()));
            default -> { }
        }
    }

    public Optional<TransferUnderWay> to(String guest, String target) {
        return Optional.ofNullable(newest.get(new Way(guest, target)));
    }
}
