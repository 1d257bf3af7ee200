package dev.holdfast.node.retention;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.NodeService;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks once a minute whether old records are due, over every failure: if nobody did, the disks would fill in some months. */
public final class RetentionService implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionService.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

    private final Supplier<Look> open;
    private final Duration betweenLooks;
    private final Thread thread;

    public RetentionService(NodeConfig config, NodeFolder folder) {
        this(() -> new ControllerLook(config, folder), BETWEEN_LOOKS);
    }

    /** @param open makes what looks; asked again until it succeeds */
    RetentionService(Supplier<Look> open, Duration betweenLooks) {
        this.open = open;
        this.betweenLooks = betweenLooks;
        this.thread = Thread.ofPlatform().daemon().name(name()).unstarted(this::run);
    }

    @Override
    public String name() {
        return "retention";
    }

    @Override
    public void start() {
        thread.start();
    }

    private void run() {
        Look look = null;
        try {
            while (true) {
                try {
                    look = look == null ? open.get() : look;
                    look.once();
                } catch (ExecutionException | RuntimeException notNow) {
                    LOG.info("cannot delete old records at present: {}", notNow.toString());
                } catch (Error broken) {
                    LOG.error("cannot delete old records at present", broken);
                }
                Thread.sleep(betweenLooks);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            if (look != null) {
                look.close();
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
