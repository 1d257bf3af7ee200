package dev.holdfast.core.fence;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;

/**
 * The power of a node may be off, because a cut was ordered. Kept until it is switched on again.
 *
 * @param purpose why it was cut
 * @param levels names of all levels that may have switched it off
 * @param orders the closed orders of the newest attempt, oldest first
 * @param quietAt log time from which no agent of a closed order can switch anything
 * @param proof who read the power as off, and how; null if nobody did
 * @param provenBy name of the level that read it as off; null if none did
 * @param provenAtOffset newest offset of the heartbeat log at that proof; -1 without one
 * @param fencedAt log time at which the node was fenced; null if it is not
 * @param wanted why it is switched on as soon as no agent can cut it; null if it is not
 * @param ons the orders to switch it on, oldest first
 * @param leftOff why it stays off until a person switches it on; null if it does not
 */
public record PowerCut(
        CutPurpose purpose,
        List<String> levels,
        List<CutOrder> orders,
        Duration quietAt,
        String proof,
        String provenBy,
        long provenAtOffset,
        Duration fencedAt,
        String wanted,
        List<PowerOnOrder> ons,
        String leftOff) {

    public PowerCut {
        levels = List.copyOf(levels);
        orders = List.copyOf(orders);
        ons = List.copyOf(ons);
    }

    /** One of which only its purpose and its levels are known yet. */
    public static PowerCut begun(CutPurpose purpose, List<String> levels, Duration quietAt) {
        return new PowerCut(purpose, levels, List.of(), quietAt, null, null, -1, null, null, List.of(), null);
    }

    /** The open order to switch the node on; null if there is none. */
    public PowerOnOrder openOn() {
        return ons.isEmpty() || !ons.getLast().open() ? null : ons.getLast();
    }

    /** Whether its orders have brought no proof, and nothing else is decided about it. */
    public boolean isUnanswered() {
        return !orders.isEmpty() && proof == null && wanted == null && leftOff == null;
    }

    /** The orders that were given in vain for the same silence, or for the same command of a person. */
    public List<CutOrder> triesFor(CutPurpose why, Incarnation incarnation, long lastOffset) {
        if (orders.isEmpty()) {
            return orders;
        }
        CutOrder last = orders.getLast();
        boolean same = why == CutPurpose.FAILURE ? last.lastOffset() == lastOffset : isUnanswered();
        return same && last.purpose() == why && last.incarnation().equals(incarnation) ? orders : List.of();
    }

    /** With other closed orders, whose agents have all ended at that log time. */
    public PowerCut withOrders(List<CutOrder> closed, Duration quiet) {
        Duration later = quiet.compareTo(quietAt) > 0 ? quiet : quietAt;
        return new PowerCut(
                purpose, levels, closed, later, proof, provenBy, provenAtOffset, fencedAt, wanted, ons, leftOff);
    }

    public PowerCut withProof(String text, String level, long offset) {
        return new PowerCut(purpose, levels, orders, quietAt, text, level, offset, fencedAt, wanted, ons, leftOff);
    }

    public PowerCut withFencedAt(Duration now) {
        return new PowerCut(
                purpose, levels, orders, quietAt, proof, provenBy, provenAtOffset, now, wanted, ons, leftOff);
    }

    /** To be switched on by those levels, with all tries anew. */
    public PowerCut withWanted(List<String> byLevels, String reason) {
        return new PowerCut(
                purpose, byLevels, orders, quietAt, proof, provenBy, provenAtOffset, fencedAt, reason, List.of(), null);
    }

    public PowerCut withOns(List<PowerOnOrder> next) {
        return new PowerCut(
                purpose, levels, orders, quietAt, proof, provenBy, provenAtOffset, fencedAt, wanted, next, leftOff);
    }

    public PowerCut withLeftOff(String reason) {
        return new PowerCut(
                purpose, levels, orders, quietAt, proof, provenBy, provenAtOffset, fencedAt, null, List.of(), reason);
    }
}
