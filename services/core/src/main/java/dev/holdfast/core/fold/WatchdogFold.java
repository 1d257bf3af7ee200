package dev.holdfast.core.fold;

import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;

/** How decisions and heartbeats change what is known about a watchdog device. */
public final class WatchdogFold {

    private WatchdogFold() {}

    static ClusterState apply(ClusterState state, WatchdogEvent event) {
        NodeState node = state.node(event.node());
        WatchdogState before = node.watchdog() == null ? WatchdogState.NONE : node.watchdog();
        WatchdogState after = switch (event) {
            case WatchdogEvent.WatchdogTestBegun begun -> before.with(begun.trial());
            case WatchdogEvent.WatchdogJudged judged ->
                new WatchdogState(
                        judged.verdict() == null ? before.verdict() : judged.verdict(),
                        null,
                        judged.commandId(),
                        judged.abandoned());
        };
        return state.withNode(node.withWatchdog(after));
    }

    /** Soft state: a node under test was heard at that time of its clock while it did not feed its device. */
    public static ClusterState unfed(ClusterState state, String name, Duration at, Duration wd) {
        NodeState node = state.node(name);
        return state.withNode(
                node.withWatchdog(node.watchdog().with(node.watchdog().trial().heard(at, wd))));
    }
}
