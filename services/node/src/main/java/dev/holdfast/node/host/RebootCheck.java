package dev.holdfast.node.host;

import dev.holdfast.core.state.NodeState;
import java.util.Collection;

/**
 * Whether the cluster can do without this host now. A state that was read earlier does not say so: if the log or the decision maker
 * has just failed, every node stays live in it. So the host files a report, and looks for news of the decision maker after it.
 */
final class RebootCheck {
    private final String node;
    private long updatesBefore = Long.MAX_VALUE;

    RebootCheck(String node) {
        this.node = node;
    }

    /** The log has acknowledged a report that was sent when so many updates of the state had been read. */
    void acknowledged(long updates) {
        updatesBefore = updates;
    }

    /** One acknowledgement counts for one call. */
    boolean passes(Collection<NodeState> nodes, long updates) {
        boolean logAnswers = updates > updatesBefore;
        updatesBefore = Long.MAX_VALUE;
        return logAnswers && nodes.stream().allMatch(each -> each.name().equals(node) || each.isLive());
    }
}
