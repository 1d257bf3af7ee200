package dev.holdfast.audit.check;

import dev.holdfast.core.retention.Kept;

/** Why a journal begins where it does, by what its cluster has filed of all that it deleted. */
public enum Beginning {
    /** Nobody knows, as for a file: it may begin anywhere. */
    UNKNOWN,
    /** What is gone had its time. */
    DUE,
    /** The cluster deleted some of it before its time, for want of room on a disk. */
    CUT,
    /** Somebody else deleted some of it. */
    TOO_LATE;

    /**
     * Of a journal in a cluster.
     *
     * @param first offset of the first record that is left, read before {@code filed}: what is deleted is filed first
     * @param filed null if the cluster has not looked at it yet
     */
    public static Beginning of(long first, Kept filed) {
        if (filed == null) {
            return UNKNOWN;
        }
        if (first > filed.deleted()) {
            return TOO_LATE;
        }
        return filed.cut() > 0 ? CUT : DUE;
    }
}
