package dev.holdfast.core.safety;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOrder;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Whether a node carries out an order about the power of another (F3). It asks again before each run of an agent. */
public final class CutRule {

    private CutRule() {}

    /**
     * What the node that read the order knows.
     *
     * @param node its name
     * @param incarnation its present incarnation; null between two
     * @param leaseHeld whether its guard is armed, and the log has acknowledged it within {@code Timing.logPatience}
     * @param closed number of the newest order about the victim that it has finished or seen closed; 0 if none
     * @param victim incarnation of the victim's newest heartbeat that it has read; null if none
     * @param victimOffset offset of that heartbeat; -1 if none
     */
    public record Facts(
            String node,
            Incarnation incarnation,
            boolean leaseHeld,
            long closed,
            Incarnation victim,
            long victimOffset) {}

    /** Go on, or why not. */
    public enum Verdict {
        CARRY_OUT("the order stands"),
        NOT_ASKED("the order is for another node or incarnation"),
        CLOSED("the order is closed"),
        NO_LEASE("the node that was to switch holds no lease"),
        LATE("the node that was to switch read the order too late"),
        STOOD_STILL("the node that was to switch stood still meanwhile"),
        VICTIM_BEATS("the node sent a heartbeat after the order");

        private final String reason;

        Verdict(String reason) {
            this.reason = reason;
        }

        public String reason() {
            return reason;
        }
    }

    public static Verdict judge(PowerOrder order, Facts facts) {
        if (!order.by().equals(facts.node())
                || facts.incarnation() == null
                || !facts.incarnation().equals(order.byIncarnation())) {
            return Verdict.NOT_ASKED;
        }
        if (order.order() <= facts.closed()) {
            return Verdict.CLOSED;
        }
        if (!facts.leaseHeld()) {
            return Verdict.NO_LEASE;
        }
        return order instanceof FenceNode cut && beats(cut, facts) ? Verdict.VICTIM_BEATS : Verdict.CARRY_OUT;
    }

    /**
     * Whether the order must not be begun any more. It may be withdrawn by now, and the power switched on again.
     *
     * @param clock the witness clock of the incarnation that was asked
     */
    public static boolean isLate(PowerOrder order, Duration clock) {
        return order.beginBy() != null && clock.compareTo(order.beginBy()) >= 0;
    }

    /**
     * F11: from when on a closed order switches nothing any more. A device may act for the order's longest time after the order was
     * begun. A node that has answered began it before that answer, and one that has not may still begin it.
     *
     * @param patience for how long an order may be begun
     */
    public static Duration quietAt(
            Duration orderedAt, Duration closedAt, boolean answered, Duration patience, Duration longest) {
        Duration begunBy =
                answered ? Collections.min(List.of(closedAt, orderedAt.plus(patience))) : closedAt.plus(patience);
        return Collections.max(List.of(closedAt, begunBy.plus(longest)));
    }

    /** A test and a cut by hand are about a node that beats: only a newer incarnation stops them. */
    private static boolean beats(FenceNode cut, Facts facts) {
        if (facts.victim() == null) {
            return false;
        }
        return facts.victim().isNewerThan(cut.incarnation())
                || (cut.purpose() == CutPurpose.FAILURE && facts.victimOffset() > cut.lastOffset());
    }
}
