package dev.holdfast.view.overview;

import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** When each copy of a guest was last proven: by the scrub of its node, or by that of its ZFS pool. */
public final class ScrubLines {

    private ScrubLines() {}

    public static Listing<GuestState> listing(Overview overview, Instant now) {
        return new Listing<GuestState>(guest -> Fields.of("guest", guest.name()).and("scrubs", fields(overview, guest)))
                .column("GUEST", GuestState::name)
                .column(
                        "COPIES LAST PROVEN",
                        guest -> of(overview, guest).stream()
                                .map(check -> check.node() + (check.live() ? " (live disks) " : " ") + text(check, now))
                                .collect(Collectors.joining(", ")));
    }

    private static List<CopyCheck> of(Overview overview, GuestState guest) {
        List<CopyCheck> checks = new ArrayList<>();
        for (NodeState node : overview.nodes()) {
            boolean isOwner = guest.hasNewestVolumeOn(node.name());
            if (isOwner && guest.spec().machine() != null && !isOnZfs(NodeLines.newest(overview, node))) {
                checks.add(guest.replication().check(node.name(), true));
            }
            if (isOwner || guest.replicas().containsKey(node.name())) {
                checks.add(of(overview, guest, node));
            }
        }
        return checks;
    }

    /** Of what that node has stored. */
    static CopyCheck of(Overview overview, GuestState guest, NodeState node) {
        PoolHealth pool = NodeLines.newest(overview, node);
        return isOnZfs(pool)
                ? CopyCheck.ofPool(node.name(), pool)
                : guest.replication().check(node.name(), false);
    }

    private static boolean isOnZfs(PoolHealth pool) {
        return pool != null && !pool.isFolder();
    }

    static String text(CopyCheck check, Instant now) {
        if (check.damage() != null) {
            return "DAMAGED";
        }
        if (check.provenAt() == null) {
            return "never";
        }
        Duration age = check.provenAt().isAfter(now) ? Duration.ZERO : Duration.between(check.provenAt(), now);
        return Span.of(age) + " ago" + (check.healed() == 0 ? "" : " (" + check.healed() + " healed)");
    }

    static List<Fields> fields(Overview overview, GuestState guest) {
        return of(overview, guest).stream()
                .map(check -> with(Fields.of("node", check.node()).and("live", check.live()), check))
                .toList();
    }

    static Fields with(Fields fields, CopyCheck check) {
        return fields.and("provenAt", check.provenAt())
                .and("healedBlocks", check.healed())
                .and("damage", check.damage());
    }
}
