package dev.holdfast.broker;

import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.agent.RestartPause;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleHolder;
import dev.holdfast.core.roles.RolePart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the broker of this process running. One that fails is shut down and started again in place, so the other services go on.
 * Once per process: Kafka's way to end the process and its metrics are global.
 */
public final class BrokerKeeper implements RoleHolder {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerKeeper.class);
    private static final Duration FAILED_ENDS_WITHIN = Duration.ofSeconds(30);
    private static final Duration ROOM_LOOK = Duration.ofSeconds(1);
    private static final int ROOM_BYTES = 1 << 20;

    private final NodeConfig config;
    private final NodeFolder folder;
    private final Consumer<String> onStuck;
    private final CompletableFuture<Void> served = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> firstFailure = new CompletableFuture<>();
    private volatile Attempt attempt;
    private volatile String lastFailure;
    private volatile boolean stopping;

    /** @param onStuck told why if a failed broker cannot be shut down. It must end the process: only that frees its files and ports */
    public BrokerKeeper(NodeConfig config, NodeFolder folder, Consumer<String> onStuck) {
        this.config = config;
        this.folder = folder;
        this.onStuck = onStuck;
    }

    /** Returns at once. */
    public void start() {
        BrokerFault.catchAll(fault -> attempt.failure.complete(new IllegalStateException(fault.describe())));
        Thread.ofPlatform().name("broker-keeper").daemon(false).start(this::run);
    }

    /**
     * Waits until the first attempt serves clients. That needs a majority of the voters: a lone node waits here without limit.
     *
     * @throws RuntimeException if that attempt fails, for example because its ports are in use
     */
    public void awaitFirstAttempt() {
        if (CompletableFuture.anyOf(served, firstFailure).join() instanceof RuntimeException failure) {
            throw failure;
        }
    }

    /** Waits until any attempt serves clients. */
    public void awaitServing() {
        served.join();
    }

    /** Why the broker does not serve, as a sentence about its node; empty while it does. */
    public Optional<String> trouble() {
        if (serving().isPresent()) {
            return Optional.empty();
        }
        String why = lastFailure;
        return Optional.of(
                why == null ? "its broker is starting" : "its broker has failed, and starts again by itself: " + why);
    }

    private Optional<EmbeddedBroker> serving() {
        return Optional.ofNullable(attempt)
                .filter(now -> now.serves && !now.failure.isDone())
                .map(now -> now.broker);
    }

    private void run() {
        RestartPause pause = new RestartPause();
        try {
            while (!stopping) {
                Thread.sleep(hasRoom() ? pause.afterEnd(runUntilFailure()) : ROOM_LOOK);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** A start on a full disk would only fail halfway. The file system's figures do not say what this user may still write. */
    private boolean hasRoom() {
        Path trial = folder.kafka().resolve(".room");
        try {
            Files.write(trial, new byte[ROOM_BYTES]);
            return true;
        } catch (IOException unwritable) {
            note(new IllegalStateException(
                    "cannot write to " + folder.kafka() + ": " + unwritable.getMessage(), unwritable));
            return false;
        } finally {
            trial.toFile().delete();
        }
    }

    /** Returns how long it lasted. */
    private Duration runUntilFailure() throws InterruptedException {
        long begun = System.nanoTime();
        Attempt next = new Attempt();
        attempt = next;
        next.starter.start();
        RuntimeException failure = next.failure.join();
        Duration lasted = Duration.ofNanos(System.nanoTime() - begun);
        if (!stopping) {
            note(failure);
            if (!next.abort()) {
                onStuck.accept("its broker has failed and cannot be shut down: " + lastFailure);
            }
        }
        return lasted;
    }

    private void note(RuntimeException failure) {
        String why = String.valueOf(failure.getMessage());
        if (!why.equals(lastFailure)) {
            LOG.error("The broker of this node does not serve: {}", why, failure);
        }
        lastFailure = why;
        firstFailure.complete(failure);
    }

    /** As {@link EmbeddedBroker#stop}; false also if the broker has failed. No other one is started. */
    public boolean stop(Duration limit) {
        stopping = true;
        Attempt last = attempt;
        return last != null && last.broker != null && !last.failure.isDone() && last.broker.stop(limit);
    }

    @Override
    public NodeRoles held() {
        return serving().map(broker -> broker.roles().held()).orElse(NodeRoles.NONE);
    }

    @Override
    public void play(RolePart part) throws InterruptedException {
        Optional<EmbeddedBroker> broker = serving();
        if (broker.isPresent()) {
            broker.get().roles().play(part);
        }
    }

    @Override
    public void follow(Timing timing) {
        serving().ifPresent(broker -> broker.roles().follow(timing));
    }

    /** One broker. It starts in a thread of its own, because a start that has failed may wait for ever. */
    private final class Attempt {
        private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
        private final Thread starter = Thread.ofPlatform().name("broker-start").unstarted(this::start);
        private volatile EmbeddedBroker broker;
        private volatile boolean serves;

        private void start() {
            try {
                broker = new EmbeddedBroker(config, folder);
                broker.start();
            } catch (Throwable failed) {
                // Kafka's Scala throws checked exceptions too.
                failure.complete(failed instanceof RuntimeException known ? known : new IllegalStateException(failed));
                return;
            }
            serves = true;
            served.complete(null);
            if (lastFailure != null) {
                LOG.info("The broker of this node serves again");
                lastFailure = null;
            }
        }

        /** Returns whether nothing of it is left. */
        boolean abort() throws InterruptedException {
            starter.interrupt();
            return starter.join(FAILED_ENDS_WITHIN) && (broker == null || broker.abort(FAILED_ENDS_WITHIN));
        }
    }
}
