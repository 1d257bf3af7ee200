package dev.holdfast.core.plan;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far the last copy of a guest's volume has come. The guest does not run, and its node sends the copy to one target after the other.
 *
 * @param occasion why its node gives its guests away, which calls for a new copy; empty if it does not
 * @param taken whether the guest's final snapshot was taken for this occasion
 * @param transfer the one that is under way, or has failed last
 * @param failures of transfers, since this occasion began
 */
@NullMarked
public record LastCopy(
        String occasion, boolean taken, @Nullable LastTransfer transfer, int failures) {

    public static final LastCopy NONE = new LastCopy("", false, null, 0);

    /** The occasion while a new copy is called for, and that of before is still being sent. */
    public static final String OUTDATED = "outdated";

    /**
     * One order to send the last copy.
     *
     * @param sender the incarnation that got the order
     * @param at the sender's witness clock at the order, or at the failure
     * @param failure null while it is under way
     */
    public record LastTransfer(
            String target,
            Incarnation sender,
            Duration at,
            @Nullable String failure) {}

    public LastCopy with(@Nullable LastTransfer next) {
        return new LastCopy(occasion, taken, next, next != null && next.failure() != null ? failures + 1 : failures);
    }

    public LastCopy outdated() {
        return new LastCopy(OUTDATED, taken, transfer, failures);
    }

    /** Whether it was taken after its node began to give its guests away. */
    public boolean isOfDrain() {
        return taken && !occasion.isEmpty() && !occasion.equals(OUTDATED);
    }

    public @Nullable String failure() {
        return transfer == null ? null : transfer.failure();
    }
}
