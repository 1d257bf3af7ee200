package dev.holdfast.core.safety;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import java.util.Optional;

/** The target's side of rule R11: what must hold before a volume changes hands. Each answer is why not, or nothing. */
public final class VolumeRule {

    private VolumeRule() {}

    /** Whether the order is for this life of the node. */
    public static Optional<String> notMine(ReplicaFloor asked, Incarnation me) {
        return asked.incarnation().equals(me)
                ? Optional.empty()
                : Optional.of("the command names incarnation " + asked.incarnation() + ", this node is " + me);
    }

    /** The floor to file, durably, before anything else is done; the same one again if it stands already. */
    public static ReplicaFloor raised(ReplicaFloor present, ReplicaFloor asked) {
        return present == null || asked.epoch() > present.epoch() ? asked : present;
    }

    /**
     * Whether the floor in place forbids it.
     *
     * @param present null if none was ever filed
     */
    public static boolean forbids(ReplicaFloor present, ReplicaFloor asked) {
        return present != null && !present.admits(asked);
    }

    /**
     * Whether a live volume is older than a copy of it elsewhere: then its disk has gone back since that copy was sent.
     * A volume of which no snapshot is left cannot be judged so.
     *
     * @param newest snapshot that was taken of it; null if none is left
     * @param promotedUnder epoch of the promotion that made it; 0 if none did
     */
    public static boolean wentBack(Snapshot newest, long promotedUnder, Snapshot copy) {
        return newest != null && promotedUnder <= copy.epoch() && !newest.isAtLeast(copy);
    }

    /**
     * Whether the newest complete snapshot is less than was promised.
     *
     * @param minimum null for any
     */
    public static boolean tooOld(Snapshot newest, Snapshot minimum) {
        return minimum != null && !newest.isAtLeast(minimum);
    }

    /** Whether the order is read again, after a live migration has made another volume. That raises no floor: it may be given up. */
    public static boolean isBeforeMigration(GuestEvent.SetAside order, long migration) {
        return Math.max(order.epoch(), order.surplus()) < migration;
    }
}
