package dev.holdfast.core.health;

import java.util.regex.Pattern;

/**
 * One thing that is not as it should be.
 *
 * @param subject the node or guest it is about, or {@link #CLUSTER}
 * @param fails true if something does not work now, false if the next fault would cost more because of it
 * @param says what is wrong, as a sentence without its full stop
 * @param advice what a person can do about it; empty if it passes by itself
 */
public record Finding(Area area, String subject, boolean fails, String says, String advice) {

    /** The subject of what is about no single node or guest. */
    public static final String CLUSTER = "cluster";

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}+");

    /** What it is about. */
    public enum Area {
        /** The log that all else is read from: whether it moves, and whether it is decided upon. */
        LOG,
        /** Whether anything is decided and started at all. */
        MAJORITY,
        NODE,
        GUARD,
        /** The ZFS pool or the file system of a node's volumes. */
        POOL,
        /** Another disk of a node: one that hangs, or fills. */
        DISK,
        /** The wall clock of a node. */
        CLOCK,
        GUEST,
        /** The copies of a guest's volume. */
        COPIES,
        /** A guest's backups, their proofs and their target. */
        BACKUP,
        /** The devices that cut the power of a node. */
        FENCING,
        /** Whether another node could start a guest. */
        READINESS,
        /** Planned work, and the power of the hosts. */
        PLAN,
        /** Whether the guests of a node would outlive the log. */
        PROMISES,
        /** The network paths between the guards. */
        PATHS
    }

    public Finding {
        // They quote what users' programs print, which must neither break a line nor reach a terminal.
        says = CONTROL.matcher(says).replaceAll(" ");
        advice = CONTROL.matcher(advice).replaceAll(" ");
    }

    static Finding failure(Area area, String subject, String says, String advice) {
        return new Finding(area, subject, true, says, advice);
    }

    static Finding warning(Area area, String subject, String says, String advice) {
        return new Finding(area, subject, false, says, advice);
    }
}
