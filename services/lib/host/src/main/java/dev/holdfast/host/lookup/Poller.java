package dev.holdfast.host.lookup;

import java.time.Duration;

/** Looks something up now and then in a thread of its own, so that a lookup that hangs keeps nobody else waiting. */
public final class Poller<T> implements AutoCloseable {

    /** Gives the next value from the one before. */
    public interface Lookup<T> {
        T next(T before) throws InterruptedException;
    }

    private final Thread thread;
    private volatile T newest;

    /** Begins at once. The first value holds until a lookup has ended. */
    public Poller(String name, Duration pause, T first, Lookup<T> lookup) {
        newest = first;
        thread = Thread.ofPlatform().daemon().name(name).start(() -> run(pause, lookup));
    }

    /** What was found last. Does not block. */
    public T newest() {
        return newest;
    }

    private void run(Duration pause, Lookup<T> lookup) {
        try {
            while (true) {
                newest = lookup.next(newest);
                Thread.sleep(pause);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
