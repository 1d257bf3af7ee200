package dev.holdfast.core.backup;

import java.time.Instant;

/**
 * What a node found out about a target.
 *
 * @param refusesDeletion whether the node's own login was refused when it deleted
 * @param freeBytes room that is left, as the target last noted it; null if it notes none
 * @param freeAt when it noted that; null if it notes none
 * @param copy null if it notes no off-site copy
 */
public record TargetFacts(boolean refusesDeletion, Long freeBytes, Instant freeAt, OffsiteCopy copy) {

    /** Without an off-site copy. */
    public TargetFacts(boolean refusesDeletion, Long freeBytes, Instant freeAt) {
        this(refusesDeletion, freeBytes, freeAt, null);
    }

    public TargetFacts with(OffsiteCopy other) {
        return new TargetFacts(refusesDeletion, freeBytes, freeAt, other);
    }
}
