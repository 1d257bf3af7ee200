package dev.holdfast.core.state;

import dev.holdfast.core.event.WatchdogEvent;

/** Applies a {@link WatchdogEvent}. */
final class WatchdogFold {

    private WatchdogFold() {}

    static ClusterState apply(ClusterState state, WatchdogEvent event) {
        return state;
    }
}
