package dev.holdfast.core.state;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.sorted.SortedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How many running timers the guests have, and how many of them quote each incarnation of a voter. A heartbeat changes no timer
 * that quotes its incarnation already: if all do, as they mostly do, no guest has to be read.
 *
 * @param quoting by voter and incarnation; none is 0
 */
record QuoteCounts(int timers, SortedTree<Integer> quoting) {

    static final QuoteCounts NONE = new QuoteCounts(0, SortedTree.empty());

    boolean allQuote(String voter, Incarnation incarnation) {
        return timers == quoting.getOrDefault(key(voter, incarnation), 0);
    }

    /** After a guest has changed; null stands for no guest. */
    QuoteCounts after(GuestState before, GuestState after) {
        List<LogTimer> gone = timersOf(before);
        List<LogTimer> come = timersOf(after);
        QuoteCounts counts = new QuoteCounts(timers - gone.size() + come.size(), quoting);
        for (int at = 0; at < Math.max(gone.size(), come.size()); at++) {
            Map<String, LogTimer.Quote> old = at < gone.size() ? gone.get(at).quotes() : Map.of();
            Map<String, LogTimer.Quote> fresh = at < come.size() ? come.get(at).quotes() : Map.of();
            if (old != fresh) {
                counts = counts.plus(-1, old, fresh).plus(1, fresh, old);
            }
        }
        return counts;
    }

    private QuoteCounts plus(int step, Map<String, LogTimer.Quote> quotes, Map<String, LogTimer.Quote> except) {
        SortedTree<Integer> next = quoting;
        for (String voter : Sorted.keysNotSharedWith(quotes, except)) {
            String key = key(voter, quotes.get(voter).incarnation());
            int count = next.getOrDefault(key, 0) + step;
            next = count == 0 ? next.without(key) : next.with(key, count);
        }
        return new QuoteCounts(timers, next);
    }

    /** All that {@link Observation} advances. Those that last longest come first, so that they keep their places. */
    private static List<LogTimer> timersOf(GuestState guest) {
        if (guest == null) {
            return List.of();
        }
        List<LogTimer> timers = new ArrayList<>(2);
        for (Replication.Branch branch : guest.replication().branches()) {
            timers.add(branch.since());
        }
        if (guest.outage() != null) {
            timers.add(guest.outage().since());
        }
        if (guest.phase() instanceof GuestPhase.Running running) {
            timers.add(running.since());
        }
        if (!guest.attempts().backOff().isZero()) {
            timers.add(guest.attempts().since());
        }
        return timers;
    }

    private static String key(String voter, Incarnation incarnation) {
        return voter + "/" + incarnation;
    }
}
