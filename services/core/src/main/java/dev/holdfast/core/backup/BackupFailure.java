package dev.holdfast.core.backup;

import java.time.Instant;

/**
 * Why a backup was not made.
 *
 * @param reason what happened and what to do, without secrets
 * @param at wall time, for people
 */
public record BackupFailure(Kind kind, String node, String reason, Instant at) {

    /** What went wrong. */
    public enum Kind {
        /** The node has no usable file for the target, or no restic. */
        NOT_SET_UP,
        /** The target refuses connections or the login, or never answers. */
        UNREACHABLE,
        FULL,
        WRONG_PASSWORD,
        NO_REPOSITORY,
        /** The replica could not be read whole. */
        SOURCE,
        /** What the target holds is missing or wrong. */
        DAMAGED,
        OTHER
    }
}
