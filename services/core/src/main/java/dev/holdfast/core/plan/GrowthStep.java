package dev.holdfast.core.plan;

import org.jspecify.annotations.NullMarked;

/**
 * The steps by which one voter becomes three. The next step follows from what is so, not from what was done, so the command goes on
 * after a power cut at any point.
 */
@NullMarked
public enum GrowthStep {
    /** The two other nodes get the certificates of voters. */
    CERTIFY,
    /** No lease may end while the nodes restart their processes. */
    DISARM,
    /** One version of the settings names all three. Each node then restarts its process, and the new voters start their brokers. */
    CHANGE_VOTERS,
    /** The new brokers join the quorum and copy the log. */
    COPY_LOG,
    ARM,
    DONE;

    /**
     * What the next step depends on.
     *
     * @param areCertified whether all nodes hold the certificates of voters, or need none
     * @param isLogCopied whether three controllers vote, and each topic has three copies in sync
     */
    public record Facts(boolean isAlone, boolean areCertified, boolean isDisarmed, boolean isLogCopied) {}

    public static GrowthStep next(Facts facts) {
        if (facts.isAlone()) {
            if (!facts.areCertified()) {
                return CERTIFY;
            }
            return facts.isDisarmed() ? CHANGE_VOTERS : DISARM;
        }
        if (!facts.isLogCopied()) {
            return COPY_LOG;
        }
        return facts.isDisarmed() ? ARM : DONE;
    }
}
