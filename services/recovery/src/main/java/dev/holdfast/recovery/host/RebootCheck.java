package dev.holdfast.recovery.host;

import dev.holdfast.core.state.NodeState;
import java.util.Collection;

/**
 * Whether the cluster can do without this host now. A state that was read earlier does not say so: if the log or the decision maker
 * has just failed, every node stays live in it. So the host files a report, and looks for news of the decision maker after it.
 */
final class RebootCheck {
    /** Looks come once a second. Behind a voter's slow disk, a decision takes several. */
    private static final int LOOKS_FOR_NEWS = 15;

    private final String node;
    private long updatesBefore;
    private int looksLeft;
    private boolean wasLate;

    enum Result {
        CAN_BE_SPARED,
        AWAITS_NEWS,
        IS_NEEDED
    }

    RebootCheck(String node) {
        this.node = node;
    }

    /** The log has acknowledged a report that was sent when so many updates of the state had been read. */
    void acknowledged(long updates) {
        if (looksLeft == 0) {
            updatesBefore = updates;
            looksLeft = LOOKS_FOR_NEWS;
        }
    }

    /** One acknowledgement lets one look pass. */
    Result look(Collection<NodeState> nodes, long updates) {
        boolean othersAreLive = nodes.stream().allMatch(each -> each.name().equals(node) || each.isLive());
        if (looksLeft == 0 || !othersAreLive) {
            looksLeft = 0;
            return Result.IS_NEEDED;
        }
        if (updates > updatesBefore) {
            boolean isLate = looksLeft < LOOKS_FOR_NEWS;
            // A log that has suddenly become slow may have lost a node, which its first news does not show yet.
            boolean hasSlowedDown = isLate && !wasLate;
            wasLate = isLate;
            looksLeft = 0;
            return hasSlowedDown ? Result.IS_NEEDED : Result.CAN_BE_SPARED;
        }
        looksLeft--;
        return looksLeft > 0 ? Result.AWAITS_NEWS : Result.IS_NEEDED;
    }

    /** This process has stood still, or a report has failed, so news may be old. */
    void forget() {
        wasLate = false;
        looksLeft = 0;
    }
}
