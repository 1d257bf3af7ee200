package dev.holdfast.console.live;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Wording;
import dev.holdfast.view.read.BeatTail;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PromisedGuests;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one cluster and answers from memory. Whatever goes wrong, it keeps the last state, says why, and connects
 * again.
 */
public final class LiveCluster implements Readings, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LiveCluster.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(3);

    /** After so long without heartbeats or decisions, another consumer goes on from the same offsets. */
    private static final Duration RENEW_AFTER = Duration.ofSeconds(3);

    /** After so long without heartbeats, everything is read again, with addresses and passwords as they are now. */
    private static final Duration RECONNECT_AFTER = Duration.ofSeconds(12);

    private final ClusterConfig config;
    private final Supplier<ClusterAccess> connect;
    private final LiveState state = new LiveState(System::nanoTime, InstantSource.system());
    private final Thread thread =
            Thread.ofPlatform().name("live-cluster").daemon().unstarted(this::run);
    private final Thread guards =
            Thread.ofPlatform().name("live-cluster-guards").daemon().unstarted(this::askGuards);
    private volatile ClusterConfig newestConfig;
    private volatile boolean closed;

    private LiveCluster(ClusterConfig config, Supplier<ClusterAccess> connect) {
        this.config = config;
        this.newestConfig = config;
        this.connect = connect;
    }

    /** Returns at once. The supplier gives a new access at each call, or throws; this class closes it. */
    public static LiveCluster follow(ClusterConfig config, Supplier<ClusterAccess> connect) {
        LiveCluster live = new LiveCluster(config, connect);
        live.thread.start();
        live.guards.start();
        return live;
    }

    @Override
    public Reading now() {
        return state.now();
    }

    private void run() {
        String logged = "";
        while (!closed) {
            String problem = LiveState.SILENT;
            try (ClusterAccess access = connect.get()) {
                read(access);
            } catch (RuntimeException failed) {
                problem = sentence(failed);
            }
            state.lost(problem);
            if (!closed && !problem.equals(logged)) {
                LOG.warn("Cluster {}: {}", config.name(), problem);
                logged = problem;
            }
            try {
                Thread.sleep(RETRY);
            } catch (InterruptedException ending) {
                return;
            }
        }
    }

    /** Without heartbeats only the guards know which guests run. */
    private void askGuards() {
        try {
            while (!closed) {
                Thread.sleep(RETRY);
                if (!state.isHeardAfter(System.nanoTime() - BeatTail.WATCHED.toNanos())) {
                    ClusterSettings settings = state.snapshot()
                            .map(read -> read.state().settings())
                            .orElse(null);
                    state.report(PromisedGuests.ask(SideReader.withAddedNodes(newestConfig, settings)));
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the log has been silent for too long. */
    private void read(ClusterAccess access) {
        if (!access.cluster().clusterId().equals(config.clusterId())) {
            throw Failure.failed("the file cluster.yaml now describes another cluster, with the id "
                    + access.cluster().clusterId() + ". Restart the console to show that one");
        }
        newestConfig = access.cluster();
        Thread side = Thread.ofPlatform().name("live-cluster-side").daemon().start(new SideReader(state, access));
        try (LogReader reader = new LogReader(access)) {
            long busyAt = System.nanoTime();
            long renewedAt = busyAt;
            while (!closed) {
                Batch batch = reader.poll();
                long now = System.nanoTime();
                if (!state.isComplete() && !batch.records().isEmpty()) {
                    busyAt = now;
                    renewedAt = now;
                }
                state.take(batch);
                if (isSilent(busyAt, now, RECONNECT_AFTER)) {
                    return;
                }
                if (isSilent(renewedAt, now, RENEW_AFTER) || now - renewedAt > RENEW_AFTER.toNanos() && isUndecided()) {
                    reader.renew();
                    renewedAt = System.nanoTime();
                }
            }
        } finally {
            side.interrupt();
        }
    }

    private boolean isSilent(long since, long now, Duration limit) {
        return now - since > limit.toNanos() && !state.isHeardAfter(now - limit.toNanos());
    }

    private boolean isUndecided() {
        return state.snapshot()
                .filter(read -> read.undecided().compareTo(RENEW_AFTER) > 0)
                .isPresent();
    }

    /** The message of the outermost cause that was written for people, as a sentence. */
    static String sentence(RuntimeException failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof Failure
                    && cause.getMessage() != null
                    && !cause.getMessage().isEmpty()) {
                String text = cause.getMessage();
                return Wording.capitalized(text) + (text.endsWith(".") ? "" : ".");
            }
        }
        return failed instanceof TimeoutException
                ? "The log does not answer."
                : "Cannot read the log: " + Objects.requireNonNullElse(failed.getMessage(), failed.toString());
    }

    @Override
    public void close() {
        closed = true;
        guards.interrupt();
        thread.interrupt();
        try {
            thread.join(CLOSE_WITHIN);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
