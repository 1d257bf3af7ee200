package dev.holdfast.view.read;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.core.health.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** What nodes say of their certificates, and what of that is worth a warning. */
public final class AccessReports {

    private static final Duration AUTHORITY_WARNING = Duration.ofDays(365);

    private AccessReports() {}

    /** Asks all at once. Left out: a node that does not answer or runs the first release, and all of an open cluster. */
    public static Map<String, AccessReport> of(ClusterConfig config, List<String> nodes) {
        Map<String, AccessReport> reports = new ConcurrentSkipListMap<>();
        if (!config.secure()) {
            return reports;
        }
        try (NodeHttp http = new NodeHttp(); ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.forEach(node -> threads.execute(() -> http.get(config.addressOf(node), "/access")
                    .flatMap(answer -> AccessReport.parse(answer.text()))
                    .filter(report -> report.mayBeOf(config.clusterId()))
                    .ifPresent(report -> reports.put(node, report))));
        }
        return reports;
    }

    /** For 'status'. */
    public static List<Finding> findings(Map<String, AccessReport> reports, Instant now) {
        return Stream.concat(
                reports.entrySet().stream().flatMap(node -> certificate(node.getKey(), node.getValue(), now).stream()),
                authority(reports.values(), now).stream()).toList();
    }

    public static Optional<Finding> certificate(String node, AccessReport report, Instant now) {
        if (now.isBefore(report.overdue())) {
            return Optional.empty();
        }
        boolean ended = now.isAfter(report.end());
        return Optional.of(new Finding(Finding.Area.NODE, node, ended,
                "A certificate of node " + node + (ended ? " expired at " : " expires at ") + report.end(),
                report.renews()
                        ? "the node should have renewed it. Check its clock and its log"
                        : "'./holdfast security authority renew' turns on automatic renewal for all nodes"));
    }

    public static Optional<Finding> authority(Collection<AccessReport> reports, Instant now) {
        return reports.stream()
                .map(AccessReport::authorityEnd)
                .min(Comparator.naturalOrder())
                .filter(end -> end.isBefore(now.plus(AUTHORITY_WARNING)))
                .map(end -> new Finding(Finding.Area.NODE, Finding.CLUSTER, end.isBefore(now),
                        "The cluster's certificate authority expires at " + end, "'./holdfast security authority renew'"));
    }
}
