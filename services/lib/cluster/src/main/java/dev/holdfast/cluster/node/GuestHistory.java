package dev.holdfast.cluster.node;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.LastFailures;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** What a node has seen of guests since it began to read the log, and their state does not say. */
public final class GuestHistory {

    private record Run(long epoch, long seenAtNanos) {}

    private final LongSupplier nanos;
    private final Map<String, Run> runs = new HashMap<>();
    private final LastFailures failures = new LastFailures();

    GuestHistory(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void see(Decision decision) {
        failures.see(decision.event());
    }

    synchronized void see(GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Running running) {
            runs.merge(guest.name(), new Run(running.runner().epoch(), nanos.getAsLong()),
                    (known, seen) -> known.epoch() == seen.epoch() ? known : seen);
        } else {
            runs.remove(guest.name());
        }
    }

    synchronized void keepOnly(Set<String> guests) {
        runs.keySet().retainAll(guests);
    }

    /** Per running guest, for how long it has run at least. */
    public synchronized Map<String, Duration> running() {
        Map<String, Duration> running = new HashMap<>();
        runs.forEach((guest, run) -> running.put(guest, Duration.ofNanos(nanos.getAsLong() - run.seenAtNanos())));
        return running;
    }

    /** Per guest that failed and has not answered since, why it failed. */
    public synchronized Map<String, HealthFacts.Failure> failures() {
        return failures.all();
    }
}
