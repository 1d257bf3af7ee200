package dev.holdfast.view.overview;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.LastBeats;
import dev.holdfast.view.read.LastOutages.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What status would have shown at a moment of the past, folded from the journal.
 *
 * @param entry number of the last entry that was folded
 * @param at wall clock of its writer
 */
public record PastOverview(Overview overview, long entry, Instant at) {

    /**
     * Folds up to the moment.
     *
     * @param moment {@link Instant#MAX} for the end of the journal, whenever that was
     * @throws Failure if the journal begins after it
     */
    public static PastOverview at(Past past, Instant moment) {
        return at(past, moment, turn -> {});
    }

    /** The same, and hands on each turn that is folded. */
    public static PastOverview at(Past past, Instant moment, Consumer<Past.Turn> each) {
        Map<String, LastBeats.Beat> beats = new HashMap<>();
        Receipts receipts = new Receipts();
        Past.Turn last = null;
        while (past.hasNext() && !past.peek().recordedAt().isAfter(moment)) {
            last = past.next();
            if (last.input().body() instanceof Heartbeat beat) {
                beats.put(beat.node(), new LastBeats.Beat(beat, last.input().at().offset()));
            }
            receipts.take(last);
            each.accept(last);
        }
        if (last == null) {
            throw Failure.badInput("--at " + moment + ": " + (past.hasNext()
                    ? "the retained journal starts at " + past.peek().recordedAt()
                    : "the journal is empty or has no retained checkpoint"));
        }
        Map<String, Outage> outages = new HashMap<>();
        receipts.all().forEach(receipt -> outages.put(receipt.guest(), new Outage(
                (GuestRecovered) receipt.recovered().decision().event(), receipt.silent()).after(outages.get(receipt.guest()))));
        List<LastBeats.Beat> newest = new ArrayList<>(beats.values());
        return new PastOverview(
                new Overview(
                        last.after(), LastBeats.of(newest), age(last.recordedAt(), moment), Duration.ZERO, outages, Map.of(),
                        List.of()),
                last.entry(), last.recordedAt());
    }

    /** While a cluster is down nothing is recorded. */
    private static Duration age(Instant newest, Instant moment) {
        boolean isNewest = moment.equals(Instant.MAX) || newest.equals(Instant.EPOCH);
        return isNewest ? Duration.ZERO : Duration.between(newest, moment);
    }
}
