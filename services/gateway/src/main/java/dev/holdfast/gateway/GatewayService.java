package dev.holdfast.gateway;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the gateway on one voter at a time. Two may believe for a moment that it is their turn: Kafka then lets only the later one
 * commit, and the decision maker answers a command's id once.
 */
public final class GatewayService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayService.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    private final List<Thread> threads;
    private final BooleanSupplier isActive;
    private volatile boolean isClosed;

    /** Work with clients of its own. After a failure it is closed, and a new one goes on from the last commit. */
    interface Session extends AutoCloseable {
        /** Waits a moment for records, and handles them. False if a new session must take its place. */
        boolean step() throws InterruptedException;

        @Override
        void close();
    }

    private interface Opener {
        Session open() throws ExecutionException, InterruptedException;
    }

    /** @param isActive whether it is this node's turn */
    public GatewayService(GatewaySettings settings, BooleanSupplier isActive) {
        this.isActive = isActive;
        this.threads = List.of(
                thread("gateway-feed", () -> settings.state().get().isPresent(), () -> new FeedCopier(settings)),
                thread(
                        "gateway-requests",
                        () -> !settings.programs().get().isEmpty(),
                        () -> new RequestReader(settings)));
    }

    public void start() {
        threads.forEach(Thread::start);
    }

    private Thread thread(String name, BooleanSupplier hasWork, Opener opener) {
        return Thread.ofPlatform().daemon().name(name).unstarted(() -> run(hasWork, opener));
    }

    private void run(BooleanSupplier hasWork, Opener opener) {
        String lastFailure = "";
        while (!isClosed) {
            try {
                Thread.sleep(BETWEEN_CHECKS);
                if (isActive.getAsBoolean() && hasWork.getAsBoolean()) {
                    work(opener);
                    lastFailure = "";
                }
            } catch (InterruptedException closed) {
                return;
            } catch (ExecutionException | RuntimeException failed) {
                if (!isClosed && !lastFailure.equals(failed.toString())) {
                    LOG.warn("The gateway starts again from its last commit: {}", failed.toString());
                }
                lastFailure = failed.toString();
            }
        }
    }

    private void work(Opener opener) throws ExecutionException, InterruptedException {
        try (Session session = opener.open()) {
            boolean goesOn = true;
            while (goesOn && !isClosed && isActive.getAsBoolean()) {
                goesOn = session.step();
            }
        }
    }

    /** Does not wait: what is not committed is done again by the next gateway. */
    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
    }
}
