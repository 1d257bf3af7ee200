package dev.holdfast.console.history;

import dev.holdfast.console.http.Route;
import dev.holdfast.console.live.Readings;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.cluster.config.ClusterConfig;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** The past of a cluster, read from its journal. */
public final class JournalPast implements Past, AutoCloseable {

    private JournalPast() {}

    /** @param access opens a new connection at each call */
    public static JournalPast open(ClusterConfig config, Supplier<ClusterAccess> access, Readings readings) {
        return new JournalPast();
    }

    public List<Route> routes() {
        return List.of();
    }

    @Override
    public Moment at(Instant moment) {
        throw Failure.failed("The journal is not read yet.");
    }

    @Override
    public Timeline timeline(Scope scope) {
        return Timeline.none(scope, "Reading the journal…");
    }

    @Override
    public OutageList outages(Scope scope) {
        return new OutageList(scope.guest(), List.of(), "Reading the journal…");
    }

    @Override
    public void close() {}
}
