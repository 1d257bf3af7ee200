package dev.holdfast.console.live;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.LastFailures;
import dev.holdfast.view.read.LastOutages;
import dev.holdfast.view.read.Occurrence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** The decisions and commands among the last records of their topics: the same ones that {@code status} reads. */
final class RecentEvents {

    /** Offsets that are kept of each topic, and the most lines that are shown of both. */
    static final int RECORDS = 500;

    private final Deque<Occurrence> decided = new ArrayDeque<>();
    private final Deque<Occurrence> asked = new ArrayDeque<>();

    /**
     * What follows from them.
     *
     * @param events newest first
     * @param decisions oldest first
     * @param outages without how long each guest was silent
     */
    record Digest(
            List<Occurrence> events,
            List<Decision> decisions,
            Map<String, HealthFacts.Failure> failures,
            Map<String, LastOutages.Outage> outages) {}

    void add(Occurrence occurrence) {
        Deque<Occurrence> kept = occurrence instanceof Occurrence.Decided ? decided : asked;
        kept.addLast(occurrence);
        while (kept.getFirst().offset() <= occurrence.offset() - RECORDS) {
            kept.removeFirst();
        }
    }

    Digest digest() {
        List<Decision> decisions = decided.stream()
                .map(each -> ((Occurrence.Decided) each).decision())
                .toList();
        LastFailures failures = new LastFailures();
        LastOutages outages = new LastOutages();
        for (Decision decision : decisions) {
            failures.see(decision.event());
            outages.see(decision);
        }
        return new Digest(newestFirst(), decisions, Map.copyOf(failures.all()), Map.copyOf(outages.unmeasured()));
    }

    /** Each topic keeps its own order, whatever the brokers' clocks say. */
    private List<Occurrence> newestFirst() {
        Deque<Occurrence> decisions = new ArrayDeque<>(decided);
        Deque<Occurrence> commands = new ArrayDeque<>(asked);
        List<Occurrence> merged = new ArrayList<>();
        while (merged.size() < RECORDS && !(decisions.isEmpty() && commands.isEmpty())) {
            boolean isCommand = decisions.isEmpty()
                    || !commands.isEmpty()
                            && commands.getLast()
                                    .at()
                                    .isAfter(decisions.getLast().at());
            merged.add((isCommand ? commands : decisions).removeLast());
        }
        return List.copyOf(merged);
    }
}
