package dev.holdfast.core.node;

import dev.holdfast.core.guest.ByteSizeText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** One kind of data, and the room that it takes on a disk. Alerts store its words: never reword them. */
public record RoomUse(Kind kind, long bytes) {

    private static final int NAMED = 3;

    /** What takes room. */
    public enum Kind {
        BRANCHES,
        WRITE_LOGS,
        JOURNAL,
        /** With replicas and standby files. */
        SNAPSHOTS,
        VOLUMES,
        /** All else on the disk. */
        OTHER
    }

    /** The largest few, without what takes less than a hundredth. Files that share blocks may add up to more than is used. */
    public static List<RoomUse> largest(Map<Kind, Long> measured, long usedBytes) {
        return measured.entrySet().stream()
                .map(each -> new RoomUse(each.getKey(), Math.min(each.getValue(), usedBytes)))
                .filter(use -> use.bytes() > usedBytes / 100)
                .sorted(Comparator.comparingLong(RoomUse::bytes).reversed().thenComparing(RoomUse::kind))
                .limit(NAMED)
                .toList();
    }

    /** For example {@code branches take 2.0 GiB}. */
    public String says() {
        String what = switch (kind) {
            case BRANCHES -> "branches take ";
            case WRITE_LOGS -> "write logs take ";
            case JOURNAL -> "the journal takes ";
            case SNAPSHOTS -> "snapshots and replicas take ";
            case VOLUMES -> "live volumes take ";
            case OTHER -> "other files take ";
        };
        return what + ByteSizeText.rounded(bytes);
    }

    /** How to free that room on that node. */
    public String remedy(String node) {
        return switch (kind) {
            case BRANCHES ->
                "list branches with 'replicas --divergent', and delete one with 'replicas drop GUEST " + node
                        + " NAME'";
            case WRITE_LOGS -> "trim a write log with 'replicate now GUEST'";
            case JOURNAL -> "shorten the journal's retention, as docs/journal.md says";
            case SNAPSHOTS ->
                "list named snapshots with 'guest snapshots GUEST', and delete one with 'guest snapshot GUEST NAME --delete'";
            case VOLUMES -> "delete files inside the guests, or enlarge the disk";
            case OTHER -> "find the other files with 'du -xh' on " + node;
        };
    }
}
