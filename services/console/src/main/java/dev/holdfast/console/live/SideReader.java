package dev.holdfast.console.live;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.view.overview.Versions;
import dev.holdfast.view.read.AccessReports;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastOutages;
import dev.holdfast.view.read.SlowDisks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out what takes long, on a thread of its own: what nodes report over HTTP, and how long outages were. */
final class SideReader implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(SideReader.class);
    private static final Duration ROUND = Duration.ofSeconds(3);
    private static final Duration STEP = Duration.ofMillis(100);

    private final LiveState state;
    private final ClusterAccess access;
    private Map<String, LastOutages.Outage> measuredFor = Map.of();

    SideReader(LiveState state, ClusterAccess access) {
        this.state = state;
        this.access = access;
    }

    /** Runs until it is interrupted. */
    @Override
    public void run() {
        try {
            while (true) {
                if (awaitHeartbeat()) {
                    round(state.snapshot().orElseThrow());
                    Thread.sleep(ROUND);
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void round(LogFold.Snapshot snapshot) throws InterruptedException {
        try {
            ClusterConfig config =
                    withAddedNodes(access.cluster(), snapshot.state().settings());
            CompletableFuture<Versions> asked =
                    CompletableFuture.supplyAsync(() -> Versions.ask(config), Thread::startVirtualThread);
            List<Finding> findings = askNodes(config);
            Versions versions = asked.join();
            // Older releases name no cluster. So answers count only if this one was at its addresses before and after.
            if (awaitHeartbeat()) {
                state.report(versions);
                state.report(findings);
            }
            measure(snapshot.recent());
        } catch (RuntimeException failed) {
            LOG.debug("Cannot ask the nodes or measure outages; trying again", failed);
        }
    }

    private boolean awaitHeartbeat() throws InterruptedException {
        long begun = System.nanoTime();
        while (!state.isHeardAfter(begun) && System.nanoTime() - begun < BeatTail.WATCHED.toNanos()) {
            Thread.sleep(STEP);
        }
        return state.isHeardAfter(begun);
    }

    static ClusterConfig withAddedNodes(ClusterConfig config, ClusterSettings settings) {
        try {
            return settings == null ? config : config.with(settings.nonVoters());
        } catch (InvalidConfig unusable) {
            return config;
        }
    }

    private static List<Finding> askNodes(ClusterConfig config) {
        CompletableFuture<Map<String, AccessReport>> reports = CompletableFuture.supplyAsync(
                () -> AccessReports.of(config, config.nodes()), Thread::startVirtualThread);
        List<SlowDisk> disks = SlowDisks.of(config);
        return findings(config.clusterId(), disks, reports.join(), Instant.now());
    }

    /** Leaves out what a node of another cluster has answered at the address of one of ours. */
    static List<Finding> findings(
            String clusterId, List<SlowDisk> disks, Map<String, AccessReport> reports, Instant now) {
        Map<String, AccessReport> own = new TreeMap<>(reports);
        own.values().removeIf(report -> !report.mayBeOf(clusterId));
        return Stream.concat(
                        disks.stream().filter(disk -> disk.mayBeOf(clusterId)).map(SlowDisk::finding),
                        AccessReports.findings(own, now).stream())
                .toList();
    }

    private void measure(RecentEvents.Digest recent) {
        if (!recent.outages().equals(measuredFor)) {
            LastOutages outages = new LastOutages();
            recent.decisions().forEach(outages::see);
            Map<String, LastOutages.Outage> measured = outages.read(access);
            if (!Thread.currentThread().isInterrupted()) {
                state.measure(measured);
                measuredFor = recent.outages();
            }
        }
    }
}
