package dev.holdfast.node.alerts;

import dev.holdfast.alerts.Outbox;
import dev.holdfast.alerts.QuorumObservation;
import dev.holdfast.alerts.QuorumWatch;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.NodeService;
import dev.holdfast.node.endpoint.GuardQuestions;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of a voter's {@link QuorumWatch}. It begins before the broker, because without a quorum the start of the
 * broker never returns, and no service starts. It ends before the heartbeat, so that a planned stop is no loss.
 */
public final class VoterAlerts implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(VoterAlerts.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
    private static final Duration END_WITHIN = Duration.ofSeconds(1);

    private final Outbox outbox;
    private final Thread thread;

    private VoterAlerts(NodeConfig config, NodeFolder folder, Supplier<QuorumObservation> looks) {
        this.outbox = Outbox.of(folder);
        QuorumWatch watch = new QuorumWatch(
                config.cluster().name(), config.node(), folder, outbox, new GuardQuestions(config, folder)::answer);
        this.thread = Thread.ofPlatform().daemon().name(name()).unstarted(() -> run(watch, looks));
    }

    /** Begins to watch at once. */
    public static VoterAlerts begin(NodeConfig config, NodeFolder folder, Supplier<QuorumObservation> looks) {
        VoterAlerts alerts = new VoterAlerts(config, folder, looks);
        alerts.thread.start();
        return alerts;
    }

    private static void run(QuorumWatch watch, Supplier<QuorumObservation> looks) {
        try {
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                look(watch, looks);
            }
        } catch (InterruptedException closed) {
            watch.stopped();
        }
    }

    /** Only the pause counts: what the node missed while it stood still is not known to be a loss. */
    private static void look(QuorumWatch watch, Supplier<QuorumObservation> looks) throws InterruptedException {
        try {
            watch.see(looks.get(), BETWEEN_LOOKS, Instant.now()).get();
        } catch (ExecutionException | RuntimeException failed) {
            LOG.warn("Cannot check whether to report a lost quorum, retrying", failed);
        }
    }

    @Override
    public String name() {
        return "voter-alerts";
    }

    @Override
    public void start() {
        // It runs since begin().
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(END_WITHIN);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        outbox.close();
    }
}
