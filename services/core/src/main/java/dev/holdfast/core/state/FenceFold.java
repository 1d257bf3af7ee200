package dev.holdfast.core.state;

import dev.holdfast.core.event.FenceEvent;

/** Applies a {@link FenceEvent}. */
final class FenceFold {

    private FenceFold() {}

    static ClusterState apply(ClusterState state, FenceEvent event) {
        return state;
    }
}
