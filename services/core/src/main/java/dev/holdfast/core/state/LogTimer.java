package dev.holdfast.core.state;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Log time since a record: the K-th largest, over the current incarnations of voters, of the time between a
 * voter's newest beat and its first one that quotes an own beat acknowledged after that record. No clock is read;
 * a log that stands still lets no time pass.
 *
 * @param since offset on the log; a quote of a greater acknowledged offset was written after it
 * @param quotes per voter its first beat that proves to be later than the record
 */
public record LogTimer(long since, Map<String, Quote> quotes) {

    public LogTimer {
        quotes = Sorted.map(quotes);
    }

    /** The witness clock of one incarnation of a voter at its first beat after the record. */
    public record Quote(Incarnation incarnation, Duration first) {}

    public static LogTimer startingAfter(long offset) {
        return new LogTimer(offset, Map.of());
    }

    /** The timer after a voter's beat; a new incarnation begins that voter's testimony anew. */
    public LogTimer onBeat(String voter, Incarnation incarnation, long ackedOffset, Duration sentAt) {
        Quote quote = quotes.get(voter);
        if (quote != null && quote.incarnation().equals(incarnation)) {
            return this;
        }
        if (ackedOffset > since) {
            return new LogTimer(since, Sorted.with(quotes, voter, new Quote(incarnation, sentAt)));
        }
        return quote == null ? this : new LogTimer(since, Sorted.without(quotes, voter));
    }

    /** Log time that has passed, by the newest beats in that state. */
    public Duration elapsed(ClusterState state) {
        List<Duration> proven = new ArrayList<>(quotes.size());
        for (Map.Entry<String, Quote> entry : quotes.entrySet()) {
            NodeState voter = state.nodes().get(entry.getKey());
            if (voter.isCurrent(entry.getValue().incarnation())) {
                proven.add(voter.sentAt().minus(entry.getValue().first()));
            }
        }
        return Majority.provenBy(state.witnesses(), proven);
    }

    public boolean hasPassed(Duration wait, ClusterState state) {
        return wait.isZero() || elapsed(state).compareTo(wait) >= 0;
    }
}
