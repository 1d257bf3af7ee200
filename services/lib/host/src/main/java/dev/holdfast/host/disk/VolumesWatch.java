package dev.holdfast.host.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Watches, in a thread of its own, whether a disk of the volumes hangs as {@link HangRule} says. */
public final class VolumesWatch implements AutoCloseable {

    private static final Duration EVERY = Duration.ofMillis(250);

    private final Supplier<List<DeviceActivity>> disks;
    private final Predicate<DeviceActivity.Counts> awaited;
    private final BooleanSupplier othersAnswer;
    private final Duration limit;
    private final Map<DeviceActivity, HangRule> rules = new HashMap<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("volumes-watch").unstarted(this::run);
    private volatile Optional<Path> hanging = Optional.empty();
    private volatile Map<Path, Duration> stalled = Map.of();

    /**
     * @param disks answers from memory
     * @param awaited whether a request waits for a disk with these counts
     */
    public VolumesWatch(
            Supplier<List<DeviceActivity>> disks, Predicate<DeviceActivity.Counts> awaited, BooleanSupplier othersAnswer, Duration limit) {
        this.disks = disks;
        this.awaited = awaited;
        this.othersAnswer = othersAnswer;
        this.limit = limit;
    }

    public void start() {
        thread.start();
    }

    /** The folder or device, if its disk hangs. */
    public Optional<Path> hanging() {
        return hanging;
    }

    /** For how long each disk has completed nothing of what waits for it. */
    public Map<Path, Duration> stalled() {
        return stalled;
    }

    private void run() {
        try {
            while (true) {
                look(Duration.ofNanos(System.nanoTime()));
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            hanging = Optional.empty();
        }
    }

    public void look(Duration now) {
        List<DeviceActivity> present = disks.get();
        rules.keySet().retainAll(present);
        Optional<Path> found = Optional.empty();
        Map<Path, Duration> times = new TreeMap<>();
        for (DeviceActivity disk : present) {
            try {
                DeviceActivity.Counts counts = disk.counts();
                HangRule rule = rules.computeIfAbsent(disk, _ -> new HangRule(limit));
                if (rule.hangs(awaited.test(counts), counts.completed(), othersAnswer, now)) {
                    found = Optional.of(disk.name());
                }
                times.put(disk.name(), rule.stalled());
            } catch (IOException removed) {
                // Requests to a device that is gone fail at once: nobody waits for it.
                rules.remove(disk);
            }
        }
        hanging = found;
        stalled = times;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
