package dev.holdfast.broker;

import java.time.Duration;

/**
 * When the leader of a log that does not grow is to be replaced. Every node beats twice a second, so a log that stands still
 * has a leader that writes nothing, whatever else it answers; unless nobody gets to beat, because the machine is overloaded.
 */
final class StallRule {

    /** Whoever looks ten times a second and comes later than that has stood still itself, and others may have, too. */
    private static final Duration LATE = Duration.ofMillis(500);

    private volatile Duration limit;
    private long end = -1;
    private int leader = -1;
    private Duration looked = Duration.ZERO;
    private Duration grown = Duration.ZERO;
    private boolean hasGrown;

    /** @param limit for how long the log may stand still */
    StallRule(Duration limit) {
        this.limit = limit;
    }

    /**
     * Takes note of what is to be seen now; to be called ten times a second.
     *
     * @param active whether this node is the active controller
     * @param newLeader the broker that leads the log, below zero if none does that is alive
     * @param newEnd where this node's copy of the log ends
     * @param now on a clock that only goes forward
     * @return whether another leader is due
     */
    boolean isDue(boolean active, int newLeader, long newEnd, Duration now) {
        if (newEnd != end) {
            // Before the first beat nobody can tell whether there is one to come.
            hasGrown |= end >= 0;
            end = newEnd;
            grown = now;
        }
        if (newLeader != leader) {
            leader = newLeader;
            grown = now;
        }
        if (now.minus(looked).compareTo(LATE) > 0) {
            grown = now;
        }
        looked = now;
        return active && hasGrown && leader >= 0 && now.minus(grown).compareTo(limit) > 0;
    }

    /** From now on the log may stand still for that long. Any thread may call it. */
    void limitTo(Duration other) {
        limit = other;
    }

    /** Another leader was asked for, or this one is not to blame: the log has as long again. */
    void beginAnew(Duration now) {
        grown = now;
    }
}
