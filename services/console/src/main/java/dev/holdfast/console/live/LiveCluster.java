package dev.holdfast.console.live;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Follows one cluster and answers from memory. */
public final class LiveCluster implements Readings, AutoCloseable {

    private LiveCluster() {}

    /** Returns at once. The supplier gives a new access at each call; this class closes it. */
    public static LiveCluster follow(ClusterConfig config, Supplier<ClusterAccess> connect) {
        return new LiveCluster();
    }

    @Override
    public Reading now() {
        return new Reading(Instant.now(), null, List.of(), "The log has not been read yet.");
    }

    @Override
    public void close() {}
}
