package dev.holdfast.core.alert;

/**
 * One cause of trouble.
 *
 * @param name the node or guest, {@code cluster}, or {@link #OTHER_GUESTS}
 */
public record TroubleId(Kind kind, String name) {

    /** Stands for all guests that found no room in the list of troubles. */
    public static final String OTHER_GUESTS = "*";

    /** What is wrong. */
    public enum Kind {
        /** The cluster is frozen, suspended or in a cold start. */
        CLUSTER,
        /** A node is not live, with what follows for its guests and copies. */
        NODE,
        /** A node has no guard. */
        GUARD,
        /** A node's pool is not fit. */
        POOL,
        /** Copies on a live node are late. */
        COPIES,
        /** A guest waits, is in error or does not answer. */
        GUEST,
        /** A guest's replication is paused or makes no snapshots. */
        REPLICATION,
        /** A guest's backups are late, fail, are not proven or can be deleted. */
        BACKUP,
        /** A node has no usable fence level, or is not switched on again. */
        FENCING,
        /** No other node could start a guest. */
        READINESS,
        /** A file system of a node fills or has failed. */
        DISK,
        /** The guard of a node gets too few promises. */
        PROMISES,
        /** A network path between two guards is lost. */
        LOST_PATH,
        /** Two guards have only one network path. */
        ONE_PATH,
        /** A node has been in maintenance for a day. */
        LONG_MAINTENANCE,
        /** A voter in maintenance has been off for an hour. */
        LONG_OFF
    }

    /** What a person claims who works on it. */
    public Subject subject() {
        return switch (kind) {
            case CLUSTER, LOST_PATH, ONE_PATH -> Subject.CLUSTER;
            case NODE, GUARD, POOL, DISK, COPIES, FENCING, PROMISES, LONG_MAINTENANCE, LONG_OFF -> Subject.node(name);
            case GUEST, REPLICATION, BACKUP, READINESS ->
                name.equals(OTHER_GUESTS) ? Subject.CLUSTER : Subject.guest(name);
        };
    }

    /** As in a sentence, without free text: {@code the pool of node a}. Stored in decisions: never reword it. */
    @Override
    public String toString() {
        String guest = name.equals(OTHER_GUESTS) ? "further guests" : "guest " + name;
        return switch (kind) {
            case CLUSTER -> "the cluster";
            case NODE -> "node " + name;
            case GUARD -> "the guard of node " + name;
            case POOL -> "the pool of node " + name;
            case DISK -> "a disk of node " + name;
            case COPIES -> "the copies on node " + name;
            case FENCING -> "the power fencing of node " + name;
            case PROMISES -> "the promises for node " + name;
            case LONG_MAINTENANCE -> "the maintenance of node " + name;
            case LONG_OFF -> "the vote of node " + name;
            case LOST_PATH -> "a network path";
            case ONE_PATH -> "the single network path";
            case GUEST -> guest;
            case REPLICATION -> "the replication of " + guest;
            case READINESS -> "the failover of " + guest;
            case BACKUP -> "the backups of " + guest;
        };
    }
}
