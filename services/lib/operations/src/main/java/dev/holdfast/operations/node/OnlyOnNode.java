package dev.holdfast.operations.node;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Names the branches and named snapshots that no other node has. They are lost with that node's disk. */
@NullMarked
public final class OnlyOnNode {

    private OnlyOnNode() {}

    public static List<String> warnings(ClusterState state, String node) {
        List<String> warnings = new ArrayList<>();
        for (GuestState guest : state.guests().values()) {
            guest.replication().branches().stream()
                    .filter(branch -> branch.node().equals(node))
                    .forEach(branch -> warnings.add("warning: the branch %s of %s is only on %s"
                            .formatted(branch.aside(), guest.name(), node)));
            guest.snapshots().stream()
                    .filter(named -> List.copyOf(named.nodes()).equals(List.of(node)))
                    .forEach(named -> warnings.add("warning: the snapshot %s of %s is only on %s"
                            .formatted(named.name(), guest.name(), node)));
        }
        return warnings;
    }
}
