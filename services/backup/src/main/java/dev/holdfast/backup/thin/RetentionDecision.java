package dev.holdfast.backup.thin;

/** What thinning does with a snapshot, and why. If several reasons keep it, the first of this list is given. */
public enum RetentionDecision {
    NEWEST_PROVEN,
    /** The newest that the log knows, or the newest whose proof did not fail. */
    NEWEST,
    /** It arrived in the last 24 hours. */
    RECENT,
    MONTHLY,
    WEEKLY,
    DAILY,
    /** A person asked for it, within the daily period of {@code keep}. */
    REQUESTED,
    /** The log does not know it. It stays, and counts for no period. */
    UNKNOWN,
    REMOVE
}
