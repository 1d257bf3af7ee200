package dev.holdfast.lab.bench.mirror;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.lab.demo.DemoCluster;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The machine that is measured, and its cluster. */
record MirroredMachine(DemoCluster cluster) {
    static final Duration PATIENCE = Duration.ofMinutes(8);

    GuestState guest() {
        return cluster.state().orElseThrow();
    }

    String owner() {
        return guest().lastWriter().node();
    }

    /** At most 100 commits a second. */
    Committer load() {
        return new Committer(guest().spec().address(), Duration.ofMillis(10));
    }

    void ask(Function<String, OperatorCommand.Request> request) {
        cluster.operator("bench mirror")
                .ask(request.apply(cluster.guest().name()))
                .orFailed();
    }

    void change(UnaryOperator<GuestSpec> change) {
        GuestSpec next = change.apply(guest().spec());
        cluster.operator("bench mirror").declare(next).orFailed();
        await("the change", guest -> guest.spec().equals(next));
    }

    /** Returns the mirror's node once it is in sync. */
    String mirror() {
        setMode(ReplicationPolicy.Mode.SYNCHRONOUS);
        await("a mirror", guest -> guest.completeMirror().isPresent() && isAtRest(guest));
        return guest().mirror().node();
    }

    void unmirror() {
        setMode(ReplicationPolicy.Mode.SNAPSHOTS);
        await(
                "the end of the mirror",
                guest -> isAtRest(guest) && Files.notExists(sockets().relay()));
    }

    private void setMode(ReplicationPolicy.Mode mode) {
        if (guest().spec().replication().mode() != mode) {
            change(spec -> spec.with(GuestSpec::replication, spec.replication().with(ReplicationPolicy::mode, mode)));
        }
    }

    private static boolean isAtRest(GuestState guest) {
        return GuestFindings.answers(guest)
                && guest.move() == null
                && guest.liveCopies().size() == 1;
    }

    /** Returns once both other nodes have a new snapshot. */
    void replicate() {
        Snapshot before = guest().replication().taken();
        ask(OperatorCommand.RequestReplication::new);
        await(
                "replicas",
                guest -> guest.replicas().values().stream()
                                .filter(copy ->
                                        copy.epoch() == guest.lastWriter().epoch()
                                                && (before == null || copy.sequence() > before.sequence()))
                                .count()
                        == 2);
    }

    void migrate() {
        long before = guest().lastWriter().epoch();
        ask(name -> new OperatorCommand.Switchover(name, null));
        await(
                "the move",
                guest -> isAtRest(guest)
                        && guest.migration() != null
                        && guest.migration().source().epoch() == before);
        if (guest().migration().failure() != null) {
            throw Failure.failed(guest().migration().toString());
        }
    }

    void stop() {
        ask(OperatorCommand.RequestStop::new);
        await("its stop", guest -> guest.runners().isEmpty());
    }

    void start() {
        ask(OperatorCommand.RequestStart::new);
        await("its answer", GuestFindings::answers);
    }

    void await(String what, Predicate<GuestState> condition) {
        if (!Waiting.until(() -> read().filter(condition).isPresent(), PATIENCE, Duration.ofMillis(300))) {
            throw Failure.failed("waited " + PATIENCE.toMinutes() + " min for " + what);
        }
    }

    private Optional<GuestState> read() {
        try {
            return cluster.state();
        } catch (RuntimeException noQuorum) {
            return Optional.empty();
        }
    }

    MachineSockets sockets() {
        return MachineSockets.of(
                cluster.local().folder().node(owner()).run(), cluster.guest().name());
    }

    Path disk(String node) {
        return cluster.local()
                .folder()
                .node(node)
                .volumes()
                .resolve(cluster.guest().name(), "live", "system.raw");
    }

    /** With what must be 0 after any step. */
    Fields judged(Fields figures, Committer client) throws IOException {
        return figures.and("rowsLost", client.lost())
                .and(
                        "doubleRuns",
                        cluster.guest().evidence(cluster.evidence()).findings().size());
    }
}
