package dev.holdfast.core.backup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Attempts at a backup or a proof that came to nothing.
 *
 * @param count how many in a row
 * @param at when the last one ended, by the {@code AlertClock}
 * @param nodes the nodes that tried, the most recent last
 */
public record BackupRetry(int count, Duration at, List<String> nodes) {

    public BackupRetry {
        nodes = List.copyOf(nodes);
    }

    /** One more attempt after those, which may be null. */
    public static BackupRetry after(BackupRetry before, String node, Duration now) {
        List<String> nodes = new ArrayList<>(before == null ? List.of() : before.nodes);
        nodes.remove(node);
        nodes.add(node);
        return new BackupRetry(before == null ? 1 : before.count + 1, now, nodes);
    }
}
