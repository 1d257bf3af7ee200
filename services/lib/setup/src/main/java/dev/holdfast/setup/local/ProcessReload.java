package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.release.NodeVersions;
import dev.holdfast.cluster.release.UpgradeCheck;
import dev.holdfast.cluster.release.VersionReport;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.node.process.GuardLook;
import dev.holdfast.node.process.ReloadRequest;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.CostReader;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.cost.ReloadRefusal;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.NodeHttp;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * Replaces the process of a node on this machine by one with the code that is installed now. Its guard and its guests run on.
 *
 * @param log opens the way to the cluster's log
 */
public record ProcessReload(
        NodeFolder folder, NodeConfig config, Supplier<ClusterAccess> log, Consumer<String> progress) {
    /** A node that has just been reloaded needs some seconds to count again. */
    private static final Duration REFUSAL_PASSES_WITHIN = Duration.ofSeconds(20);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /**
     * What came of it.
     *
     * @param version that the new process runs
     * @param guests how many run on the node
     */
    public record Reloaded(String version, int guests, Duration took) {}

    /**
     * Returns when the new process is ready and its copy of the log is in sync.
     *
     * @param force whether to do it although the log would stand still
     * @throws Failure if it is refused, or the node is not back in time
     */
    public Reloaded run(boolean force, Duration within) {
        ProcessIdentity old = requireProcess();
        UpgradeCheck.refusal(config.cluster(), folder, config.peers()).ifPresent(why -> {
            throw refused(why);
        });
        requireHarmless(force);
        GuardLook before = GuardLook.of(folder.run());
        long begun = System.nanoTime();
        try {
            ReloadRequest.send(folder.run(), old);
        } catch (IOException unwritable) {
            throw refused("cannot write to " + folder.run() + ": " + unwritable.getMessage());
        }
        progress.accept("restarting the process of " + config.node() + " ...");
        awaitReturn(old, within);
        GuardLook after = GuardLook.of(folder.run());
        if (before.guests() > 0 && !before.incarnation().equals(after.incarnation())) {
            throw Failure.failed(
                    config.node() + " is back, but it lost its lease meanwhile, and its guests were ended. See "
                            + folder.logs().resolve("guard.log"));
        }
        VersionReport report =
                NodeVersions.ask(config.cluster(), List.of(config.node())).get(config.node());
        return new Reloaded(
                report == null ? "unknown" : report.version().toString(),
                after.guests(),
                Duration.ofNanos(System.nanoTime() - begun));
    }

    private ProcessIdentity requireProcess() {
        if (ProcessFiles.alive(folder.run().resolve("supervisor.pid")).isEmpty()) {
            throw refused("it does not run on this host. Start it");
        }
        return ProcessFiles.alive(folder.run().resolve("node.pid"))
                .orElseThrow(() -> refused(
                        "its process is being started already, or its services run apart, with 'node run --service'"));
    }

    private void requireHarmless(boolean force) {
        AtomicReference<Optional<ReloadRefusal>> found = new AtomicReference<>();
        Waiting.until(
                () -> found.updateAndGet(_ -> refusal().filter(refusal -> !force || !refusal.mayBeForced()))
                        .filter(ReloadRefusal::mayPass)
                        .isEmpty(),
                REFUSAL_PASSES_WITHIN,
                BETWEEN_LOOKS);
        found.get().ifPresent(refusal -> {
            throw refused(refusal.why()
                    + (refusal.mayBeForced() ? ". To do it anyway, run 'holdfast node reload' with --force" : ""));
        });
    }

    private Optional<ReloadRefusal> refusal() {
        return byGuard(GuardLook.of(folder.run()))
                .or(() -> facts().map(facts -> ReloadRefusal.of(config.node(), facts))
                        .orElseGet(() -> Optional.of(new ReloadRefusal(
                                "the log does not answer. Guests would run on, but mirrored writes would wait until it does",
                                true,
                                false))));
    }

    private Optional<ReloadRefusal> byGuard(GuardLook guard) {
        if (!guard.outlivesServices()) {
            return Optional.of(new ReloadRefusal(
                    "its guard is of an older release, or holds no lease. Restart the whole node instead",
                    false,
                    false));
        }
        String uncovered =
                "too few voters promise to wait for it, so its guests would end. Check that 'holdfast schemas register' "
                        + "was run, and that UDP port " + Ports.GUARD
                        + " is open between the nodes. Or restart the whole node";
        return guard.bearsReload(config.cluster())
                ? Optional.empty()
                : Optional.of(new ReloadRefusal(uncovered, false, true));
    }

    private Optional<CostFacts> facts() {
        try (ClusterAccess access = log.get()) {
            return Optional.of(new CostReader(access).read(Plan.kill(List.of(config.node()))))
                    .filter(facts -> facts.state().settings() != null);
        } catch (Failure | KafkaException noAnswer) {
            return Optional.empty();
        }
    }

    private void awaitReturn(ProcessIdentity old, Duration within) {
        AtomicReference<String> obstacle = new AtomicReference<>();
        try (NodeHttp http = new NodeHttp()) {
            if (!Waiting.until(
                    () -> obstacle.updateAndGet(_ -> whyNotBack(old, http)) == null, within, BETWEEN_LOOKS)) {
                throw Failure.failed(config.node() + " is not back after " + within.toSeconds() + " s: "
                        + obstacle.get() + ". Its guests run on meanwhile, and are not replicated. See "
                        + folder.logs().resolve("node.log"));
            }
        }
    }

    /** Null once it is back. */
    private String whyNotBack(ProcessIdentity old, NodeHttp http) {
        if (old.isAlive()) {
            return "its old process has not ended";
        }
        NodeHttp.Answer ready =
                http.get(config.address(), "/ready").orElse(new NodeHttp.Answer(0, "its new process does not answer"));
        if (ready.status() != HttpURLConnection.HTTP_OK) {
            return ready.text();
        }
        return facts().filter(facts -> facts.state().node(config.node()).isLive()
                                && !facts.behind().contains(config.node()))
                        .isPresent()
                ? null
                : "it is not live, or its copy of the log is not in sync";
    }

    private Failure refused(String why) {
        return Failure.failed("refused to reload " + config.node() + ": " + why + ". Nothing was changed");
    }
}
