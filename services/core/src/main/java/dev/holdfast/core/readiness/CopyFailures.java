package dev.holdfast.core.readiness;

import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;

/** Whether the replication of a guest fails so often that its copies grow old. */
public final class CopyFailures {

    /**
     * Intervals that a copy may be old before it is said, and before it is a failure if no other is younger. Other
     * limits here break the replay of journals with alerts.
     */
    public static final int LATE = 2;

    private CopyFailures() {}

    /** Whether copying it to that node fails again and again. */
    public static boolean keepsFailing(GuestState guest, String node) {
        Replication.Target target = guest.replication().targets().get(node);
        return target != null && target.failures() > LATE;
    }

    /** Whether its snapshots fail, so that no node gets a new copy. */
    public static boolean lacksSnapshots(GuestState guest) {
        return !problem(guest.replication()).isEmpty();
    }

    /** One dropped snapshot is made up for by the next. */
    public static String problem(Replication replication) {
        if (replication.dropped() > LATE) {
            return ": " + replication.dropped() + " snapshots dropped in a row: " + replication.problem();
        }
        return replication.problem() != null && replication.problem().startsWith(SnapshotTaken.NOT_COPIED)
                ? ": " + SnapshotTaken.problem(replication.problem())
                : "";
    }
}
