package dev.holdfast.node.retention;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.ThreadService;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks once a minute whether old records are due, over every failure: if nobody did, the disks would fill in some months. */
public final class RetentionService extends ThreadService {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionService.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

    private final Supplier<Look> open;
    private final Duration betweenLooks;

    public RetentionService(NodeConfig config, NodeFolder folder) {
        this(() -> new ControllerLook(config, folder), BETWEEN_LOOKS);
    }

    /** @param open makes what looks; asked again until it succeeds */
    RetentionService(Supplier<Look> open, Duration betweenLooks) {
        super("retention");
        this.open = open;
        this.betweenLooks = betweenLooks;
    }

    @Override
    protected void run() throws InterruptedException {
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
        } finally {
            if (look != null) {
                look.close();
            }
        }
    }
}
