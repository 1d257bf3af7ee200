package dev.holdfast.view.overview;

import dev.holdfast.core.readiness.Protection;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.Notice;
import java.util.List;
import java.util.Map;

/** All that {@code status} tells a program. */
public final class StatusFields {

    private StatusFields() {}

    public static Fields of(String cluster, Overview overview, BackupLines backups, List<Notice> notices) {
        Map<String, Protection> protection = overview.protection();
        List<Fields> guests = overview.guests().stream()
                .map(guest -> backups.withGuest(GuestLines.fields(overview, guest), guest)
                        .and("failover", of(protection.get(guest.name()))))
                .toList();
        return backups.withTargets(Fields.of("cluster", backups.withSummary(ClusterLines.fields(cluster, overview)))
                .and("notices", notices.stream().map(Notice::fields).toList())
                .and(
                        "nodes",
                        overview.nodes().stream()
                                .map(node -> NodeLines.fields(overview, node)
                                        .and("version", overview.versions().of(node.name())))
                                .toList())
                .and("guests", guests));
    }

    /** Null for a guest that does not run, and for data that is old. */
    private static Fields of(Protection protection) {
        return protection == null
                ? null
                : Fields.of("ready", protection.isReady()).and("says", protection.says());
    }
}
