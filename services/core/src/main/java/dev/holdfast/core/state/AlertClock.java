package dev.holdfast.core.state;

import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Log time for alerts, claims and backups, which must go on for months while voters restart. It moves in steps, by what the
 * K-th fastest voter's clock has moved since the last step. It also ends maintenance and the wait
 * of a guest in error, but never proves that something does not run.
 *
 * @param now log time that was counted
 * @param marks per voter, up to which reading of its witness clock time was counted
 */
public record AlertClock(Duration now, Map<String, LogTimer.Quote> marks) {

    public static final AlertClock ZERO = new AlertClock(Duration.ZERO, Map.of());

    private static final Duration STEP = Duration.ofSeconds(1);

    public AlertClock {
        marks = Sorted.map(marks);
    }

    /** The clock by the newest heartbeats in that state. */
    AlertClock advanced(ClusterState state) {
        Duration passed = new LogTimer(-1, marks).elapsed(state);
        Duration step = passed.compareTo(STEP) >= 0 ? passed : Duration.ZERO;
        Duration slack = state.settings().timing().beat().plus(STEP);
        Map<String, LogTimer.Quote> next = new HashMap<>();
        for (String voter : state.settings().voters()) {
            NodeState node = state.node(voter);
            if (node.incarnation() != null) {
                next.put(voter, mark(node, step, slack));
            }
        }
        return step.isZero() && next.equals(marks) ? this : new AlertClock(now.plus(step), next);
    }

    /** Voters send at different moments, so each keeps its lead or lag; but one that was silent saves no time up. */
    private LogTimer.Quote mark(NodeState node, Duration step, Duration slack) {
        LogTimer.Quote mark = marks.get(node.name());
        if (mark == null || !mark.incarnation().equals(node.incarnation())) {
            return new LogTimer.Quote(node.incarnation(), node.sentAt());
        }
        if (step.isZero()) {
            return mark;
        }
        long lead = node.sentAt().minus(mark.first()).minus(step).toNanos();
        long kept = Math.clamp(lead, -slack.toNanos(), slack.toNanos());
        return new LogTimer.Quote(node.incarnation(), node.sentAt().minusNanos(kept));
    }
}
