package dev.holdfast.backup.work;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The memory that a proof may take: what is available, less what guests would need here after the loss of one more node. */
final class SpareMemory {

    /** What is counted for a guest that is no machine and has no memory limit. */
    static final long ALLOWANCE_BYTES = 256L << 20;

    private SpareMemory() {}

    /** Bytes for the guests that could come to the node: those of the other node that runs most, and those that run nowhere yet. */
    static long reserved(String node, Collection<GuestState> guests) {
        long unplaced = 0;
        Map<String, Long> byNode = new HashMap<>();
        for (GuestState guest : guests) {
            if (!guest.isWanted() || !guest.allows(node)) {
                continue;
            }
            if (!(guest.phase() instanceof GuestPhase.Running running)) {
                unplaced += needs(guest.spec());
            } else if (!running.runner().node().equals(node)) {
                byNode.merge(running.runner().node(), needs(guest.spec()), Long::sum);
            }
        }
        return unplaced
                + byNode.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private static long needs(GuestSpec spec) {
        if (spec.machine() != null) {
            return spec.machine().memoryBytes();
        }
        return spec.limits() == null || spec.limits().memoryBytes() == null
                ? ALLOWANCE_BYTES
                : spec.limits().memoryBytes();
    }
}
