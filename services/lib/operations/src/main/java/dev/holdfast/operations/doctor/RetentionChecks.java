package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.retention.Kept;
import dev.holdfast.messaging.retention.LogDisk;
import dev.holdfast.messaging.retention.RetentionBook;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/** Whether the log is kept for as long as it should be, and whether there is room for it. */
final class RetentionChecks {

    private static final Duration SOON = Duration.ofDays(14);

    private final Admin admin;
    private final ClusterConfig config;

    private RetentionChecks(Admin admin, ClusterConfig config) {
        this.admin = admin;
        this.config = config;
    }

    static List<Check> of(ClusterAccess access, ClusterConfig config) {
        try {
            return new RetentionChecks(access.admin(), config).all();
        } catch (ExecutionException failed) {
            return List.of(Check.warn("journal", Check.CLUSTER, "cannot read the log's retention from the brokers: "
                    + failed.getCause().getMessage(), "", "run doctor again"));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while reading the log's retention");
        }
    }

    private List<Check> all() throws ExecutionException, InterruptedException {
        RetentionBook book = new RetentionBook(admin);
        Map<String, Kept> kept = book.kept();
        Map<String, Long> starts = offsets(kept, OffsetSpec.earliest());
        Map<String, Long> ends = offsets(kept, OffsetSpec.latest());
        List<Check> checks = new ArrayList<>();
        checks.add(journal(Optional.ofNullable(kept.get(TopicCatalogue.AUDIT_JOURNAL.name()))));
        checks.add(begins(kept, starts));
        Duration now = book.clock().now();
        LogDisk.ask(admin).forEach((broker, disk) ->
                checks.add(room(config.nodeOf(broker), disk, RoomForecast.of(disk, kept, starts, ends, now))));
        return checks;
    }

    static Check journal(Optional<Kept> filed) {
        Duration promised = TopicCatalogue.AUDIT_JOURNAL.keptFor();
        if (filed.isEmpty()) {
            return Check.ok("journal", Check.CLUSTER, "retention not known yet; a node will report it within a minute",
                    "at least " + Span.of(promised));
        }
        Duration period = filed.get().period();
        return Check.of(period == null || period.compareTo(promised) >= 0 ? Verdict.OK : Verdict.WARN, "journal", Check.CLUSTER,
                "kept for " + (period == null ? "ever" : Span.of(period)), "at least " + Span.of(promised),
                "set " + TopicConfig.RETENTION_MS_CONFIG + "=" + promised.toMillis() + " on topic "
                        + TopicCatalogue.AUDIT_JOURNAL);
    }

    /** Nobody but the cluster itself deletes records, and it files what it does. */
    static Check begins(Map<String, Kept> kept, Map<String, Long> starts) {
        String tooLate = kept.entrySet().stream()
                .filter(each -> starts.get(each.getKey()) > each.getValue().deleted())
                .map(each -> each.getKey() + " (" + (starts.get(each.getKey()) - each.getValue().deleted()) + " records)")
                .sorted()
                .collect(Collectors.joining(", "));
        return Check.of(tooLate.isEmpty() ? Verdict.OK : Verdict.WARN, "history", Check.CLUSTER,
                tooLate.isEmpty() ? "no records were deleted early" : "records deleted early: " + tooLate,
                "no records deleted before their retention ends",
                "find out what deletes them: a person, a topic setting (retention.bytes), or a broker of an older release "
                        + "with a wrong clock");
    }

    static Check room(String node, LogDisk disk, RoomForecast forecast) {
        String measured = "the log uses " + Size.of(disk.taken()) + ", " + Size.of(disk.free()) + " free";
        if (forecast.perDay() > 0) {
            measured += ", and grows by " + Size.of(forecast.perDay()) + " a day";
        }
        if (forecast.full() == null) {
            return Check.ok("room", node, measured, "enough space for the retention period");
        }
        return Check.of(forecast.full().compareTo(SOON) < 0 ? Verdict.FAIL : Verdict.WARN, "room", node,
                measured + ": full in " + Span.of(forecast.full()), "enough space for the retention period",
                "give the node a larger disk. When space runs out, the oldest records are deleted, including journal entries");
    }

    private Map<String, Long> offsets(Map<String, Kept> kept, OffsetSpec which) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        kept.keySet().forEach(topic -> asked.put(new TopicPartition(topic, 0), which));
        Map<String, Long> offsets = new HashMap<>();
        for (Map.Entry<TopicPartition, ListOffsetsResultInfo> found : admin.listOffsets(asked).all().get().entrySet()) {
            offsets.put(found.getKey().topic(), found.getValue().offset());
        }
        return offsets;
    }
}
