package dev.holdfast.replication.order;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs the work on each volume in order, in a thread for each. By storage name: a guest's name may pass to another guest. */
public final class VolumeQueues implements AutoCloseable {
    private static final Duration AGAIN = Duration.ofSeconds(15);

    private final Map<String, ExecutorService> workers = new ConcurrentHashMap<>();
    private final Duration keepAlive;

    public VolumeQueues() {
        this(Duration.ofMinutes(1));
    }

    /** @param keepAlive a thread ends after so long without work, so that a deleted volume keeps none */
    VolumeQueues(Duration keepAlive) {
        this.keepAlive = keepAlive;
    }

    /** @throws RejectedExecutionException once this is closed */
    public void add(String volume, Runnable work) {
        worker(volume).execute(work);
    }

    /** Adds another try after a while, unless this is closed by then. */
    public void addLater(String volume, Runnable work) {
        ExecutorService worker = worker(volume);
        CompletableFuture.delayedExecutor(AGAIN.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (!worker.isShutdown()) {
                        worker.execute(work);
                    }
                });
    }

    private ExecutorService worker(String volume) {
        return workers.computeIfAbsent(
                volume,
                name -> new ThreadPoolExecutor(
                        0,
                        1,
                        keepAlive.toMillis(),
                        TimeUnit.MILLISECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name("volume-" + name).daemon().factory()));
    }

    @Override
    public void close() {
        workers.values().forEach(ExecutorService::shutdown);
    }
}
