package dev.holdfast.core.health;

import dev.holdfast.core.health.Finding.Area;
import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.state.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The disks of a node that fill or have failed: that of its volumes, and those of its log and its own folder. */
public final class DiskFindings {

    private static final String MAKE_ROOM = "free some space, or enlarge the disk";

    private DiskFindings() {}

    static List<Finding> of(NodeState node) {
        if (node.poolVerdict() == null) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        PoolHealth health = health(node);
        String its = "Node " + node.name() + ": its ";
        if (node.poolStanding() != PoolStanding.FIT) {
            List<RoomUse> uses = uses(node);
            findings.add(new Finding(
                    Area.POOL,
                    node.name(),
                    node.poolStanding() != PoolStanding.WARNS,
                    its + says(node) + named(uses),
                    health.hasFaults() ? repair(health) : remedies(node, uses)));
        }
        for (FillingDisk disk : health.otherFilling()) {
            String says = its + disk.says() + named(disk.uses());
            findings.add(new Finding(Area.DISK, node.name(), disk.isFull(), says, remedies(node, disk.uses())));
        }
        return findings;
    }

    /** Of a node with a verdict: the newest figures. Older rules put those of the verdict into alerts. */
    public static PoolHealth health(NodeState node) {
        return node.pool() == null || node.pool().filling() == null
                ? node.poolVerdict().health()
                : node.pool();
    }

    /** The disk of its volumes in a few words. */
    public static String says(NodeState node) {
        return health(node).says(node.poolStanding());
    }

    /** What takes the room on the disk of its volumes, if that fills. */
    public static List<RoomUse> uses(NodeState node) {
        return health(node).ownFilling().map(FillingDisk::uses).orElse(List.of());
    }

    private static String named(List<RoomUse> uses) {
        return uses.isEmpty() ? "" : uses.stream().map(RoomUse::says).collect(Collectors.joining(", ", "; ", ""));
    }

    private static String remedies(NodeState node, List<RoomUse> uses) {
        return uses.isEmpty()
                ? MAKE_ROOM
                : uses.stream().map(use -> use.remedy(node.name())).collect(Collectors.joining("; "));
    }

    private static String repair(PoolHealth health) {
        return health.isFolder()
                ? "check 'dmesg' and 'smartctl -a' on that node; repair or replace the disk, and mount it again"
                : "run 'zpool status' on the machine; replace the device or free some space";
    }
}
