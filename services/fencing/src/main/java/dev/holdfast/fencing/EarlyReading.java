package dev.holdfast.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.LevelSteps.Action;
import dev.holdfast.core.fence.Power;
import dev.holdfast.fencing.agent.FenceDevices;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Reads a level before it is needed. That loads the agent from disk, and gives F8 its "on". */
final class EarlyReading {

    private final Set<String> readOn = ConcurrentHashMap.newKeySet();
    private final CountDownLatch hurried = new CountDownLatch(1);
    private final Thread thread;

    private EarlyReading(FenceDevices devices, FenceLevel level, Duration delay) {
        this.thread = Thread.ofPlatform().daemon().name("fence-early").unstarted(() -> read(devices, level, delay));
    }

    static EarlyReading begin(FenceDevices devices, FenceLevel level, Duration delay) {
        EarlyReading reading = new EarlyReading(devices, level, delay);
        reading.thread.start();
        return reading;
    }

    private void read(FenceDevices devices, FenceLevel level, Duration delay) {
        try {
            hurried.await(delay.toNanos(), TimeUnit.NANOSECONDS);
            for (String outlet : LevelSteps.outlets(level)) {
                if (devices.ask(level, Action.STATUS, outlet).power() != Power.ON) {
                    return;
                }
                readOn.add(outlet);
            }
        } catch (InterruptedException cancelled) {
            // Its agent was killed.
        }
    }

    /** Ends the delay. */
    void hurry() {
        hurried.countDown();
    }

    /** Waits for its end, and gives the outlets that were on. */
    Set<String> readOn() throws InterruptedException {
        thread.join();
        return Set.copyOf(readOn);
    }

    void cancel() {
        thread.interrupt();
    }
}
