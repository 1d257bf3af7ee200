package dev.holdfast.host.process;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps this process in the real-time class while it uses little processor time. Ordinary threads wait for as long as a real-time
 * one runs, so a flood of datagrams or a loop would take a core from everybody. The kernel's own limit for a process, RLIMIT_RTTIME,
 * kills it, and the guests would die too.
 */
final class RealTimeBudget {
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration BUDGET = Duration.ofMillis(500);
    private static final int CALM_PERIODS = 10;

    private int periodsToWait;

    /** Enters the class if the kernel allows it. It refuses without the right, and in a cgroup without real-time runtime. */
    static boolean enter(ThreadClasses threads, Consumer<String> log) {
        boolean allowed = threads.setRealTime(true);
        if (allowed) {
            // All threads have one priority and take turns, so this one runs however the others spin.
            Thread.ofPlatform().name("real-time").daemon().start(() -> new RealTimeBudget().watch(threads, log));
        }
        return allowed;
    }

    /** Whether the class may be used after a period that took so much processor time. */
    boolean allowsAfter(Duration used) {
        periodsToWait = used.compareTo(BUDGET) > 0 ? CALM_PERIODS : Math.max(0, periodsToWait - 1);
        return periodsToWait == 0;
    }

    private void watch(ThreadClasses threads, Consumer<String> log) {
        boolean allowed = true;
        try {
            while (true) {
                long before = NativeCalls.clockNanos(CLOCK_PROCESS_CPUTIME_ID);
                Thread.sleep(PERIOD);
                Duration used = Duration.ofNanos(NativeCalls.clockNanos(CLOCK_PROCESS_CPUTIME_ID) - before);
                if (allowsAfter(used) != allowed) {
                    allowed = !allowed;
                    log.accept(
                            threads.setRealTime(allowed)
                                    ? "back in the real-time class"
                                    : "out of the real-time class after " + used.toMillis()
                                            + " ms of processor time in a second");
                }
            }
        } catch (InterruptedException ending) {
            threads.setRealTime(false);
        }
    }
}
