package dev.holdfast.core.volume;

import dev.holdfast.core.node.PoolHealth;
import java.time.Instant;
import java.util.Objects;

/**
 * What the scrub of one node knows of a guest's data there.
 *
 * @param live whether it is of the disks that its machine runs on; otherwise of snapshots, standby files and write log
 * @param provenAt when the last pass began that left no damage, on that node's wall clock; null if there was none
 * @param healed blocks and files that all passes have healed
 * @param damage the first that could not be healed; null for none
 */
public record CopyCheck(String node, boolean live, Instant provenAt, long healed, String damage) {
    /** Ends the damage of a live disk that no other copy can heal any more. */
    public static final String SPREAD = ", and so are its newest snapshots";

    public static CopyCheck never(String node, boolean live) {
        return new CopyCheck(node, live, null, 0, null);
    }

    /** ZFS scrubs a pool as a whole. Its errors are findings of the pool. */
    public static CopyCheck ofPool(String node, PoolHealth pool) {
        return new CopyCheck(node, false, pool.scrubbedAt(), 0, null);
    }

    public boolean hasSpread() {
        return damage != null && damage.endsWith(SPREAD);
    }

    /** The words of the damage do not count, because the log shortens them. */
    public boolean agreesWith(CopyCheck other) {
        return Objects.equals(provenAt, other.provenAt)
                && healed == other.healed
                && (damage == null) == (other.damage == null)
                && hasSpread() == other.hasSpread();
    }
}
