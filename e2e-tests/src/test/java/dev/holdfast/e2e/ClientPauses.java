package dev.holdfast.e2e;

import dev.holdfast.lab.load.Gap;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The times in which this process stood still. Its clients share the processors with all nodes, which come first. A client that does not
 * run asks nothing, so it cannot tell that a guest is silent.
 */
final class ClientPauses implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration SHORTEST = Duration.ofMillis(200);

    private final List<Gap> pauses = new CopyOnWriteArrayList<>();
    private final Thread watcher = Thread.ofPlatform().daemon().start(this::watch);

    /** The part of a silence in which this process ran. */
    Duration observedLength(Gap silence) {
        long paused = pauses.stream()
                .mapToLong(pause -> Math.min(pause.to(), silence.to()) - Math.max(pause.from(), silence.from()))
                .filter(overlap -> overlap > 0)
                .sum();
        return silence.length().minusNanos(paused);
    }

    private void watch() {
        try {
            while (true) {
                long due = System.nanoTime() + STEP.toNanos();
                Thread.sleep(STEP);
                Gap pause = new Gap(due, System.nanoTime(), true);
                if (pause.length().compareTo(SHORTEST) > 0) {
                    pauses.add(pause);
                    System.out.printf(
                            "%s the clients themselves stood still for %d ms%n",
                            LocalTime.now(ZoneOffset.UTC), pause.length().toMillis());
                }
            }
        } catch (InterruptedException closed) {
            // The guests are no longer watched.
        }
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
