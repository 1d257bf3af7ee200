package dev.holdfast.core.plan;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;

/**
 * What order, load and planned work have to know of a guest. Times are of the cluster's clock.
 *
 * @param usage when it was last measured; null if it never was (soft state)
 * @param home the drained node to which it returns; null for none
 * @param restsUntil the cluster does not move it by itself before then; null for any time
 * @param waitsSince when its start began to wait for other guests; null if it does not
 * @param parked it has not run since the whole cluster was stopped
 * @param released it may start once while the cluster is disarmed
 * @param silent it has failed its probe while the cluster was disarmed
 * @param addresses those that its agent named last (soft state)
 * @param lastCopy null if none was ordered since its last start (soft state)
 */
public record GuestPlan(
        Usage usage,
        String home,
        Duration restsUntil,
        Duration waitsSince,
        boolean parked,
        boolean released,
        boolean silent,
        List<String> addresses,
        LastCopy lastCopy)
        implements Buildable<GuestPlan> {

    public static final GuestPlan NONE = new GuestPlan(null, null, null, null, false, false, false, List.of(), null);

    /** The code of the reason for which a start waits for other guests. */
    public static final String STARTS_AFTER = "starts-after";

    /** Of {@link #addresses}. */
    public static final int MOST_ADDRESSES = 4;

    public GuestPlan {
        addresses = List.copyOf(addresses);
    }

    /** After a start on that node. */
    public GuestPlan started(String node) {
        return new GuestPlan(
                usage, node.equals(home) ? null : home, restsUntil, null, false, false, false, addresses, null);
    }

    /** Whether a snapshot is as good as the last one of the stopped volume: a last copy takes one for each target. */
    public boolean isFinal(Snapshot snapshot, Snapshot last) {
        return last != null
                && (last.id().equals(snapshot.id())
                        || (parked || lastCopy != null)
                                && snapshot.epoch() == last.epoch()
                                && snapshot.isAtLeast(last));
    }
}
