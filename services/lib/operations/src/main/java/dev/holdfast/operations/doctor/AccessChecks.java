package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.core.health.Finding;
import dev.holdfast.view.read.AccessReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Certificates and the access list, by what each node reports. */
final class AccessChecks {

    private AccessChecks() {}

    static List<Check> of(Map<String, AccessReport> reports, Instant now) {
        List<Check> checks = new ArrayList<>();
        long newest = reports.values().stream().mapToLong(AccessReport::version).max().orElse(0);
        reports.forEach((node, report) -> {
            String limit = report.renews() ? "renewed by the node" : "30 d";
            checks.add(AccessReports.certificate(node, report, now)
                    .map(found -> check("certificate", found, limit))
                    .orElse(Check.ok("certificate", node, "valid until " + report.end(), limit)));
            if (report.version() < newest) {
                checks.add(Check.note("access-list", node, "has access list version " + report.version() + ", the newest is " + newest,
                        "if it does not catch up, see its logs/node.log"));
            }
        });
        AccessReports.authority(reports.values(), now).ifPresent(found -> checks.add(check("authority", found, "365 d")));
        if (reports.values().stream().anyMatch(report -> report.authorities() > 1)) {
            checks.add(Check.note("authority", Check.CLUSTER, "an old authority is still trusted",
                    "'./holdfast security authority retire'"));
        }
        if (!reports.values().stream().allMatch(AccessReport::encryptedCopies)) {
            checks.add(Check.note("copies-tls", Check.CLUSTER, "port " + Ports.REPLICATION + " accepts replication without a certificate",
                    "run './holdfast security enable' when all nodes run this release"));
        }
        return checks;
    }

    private static Check check(String name, Finding found, String limit) {
        return Check.of(found.fails() ? Verdict.FAIL : Verdict.WARN, name, found.subject(), found.says(), limit, found.advice());
    }
}
