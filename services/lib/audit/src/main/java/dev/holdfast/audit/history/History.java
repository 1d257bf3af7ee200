package dev.holdfast.audit.history;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.receipt.IndexedReceipts;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.audit.seek.DecisionIndex;
import dev.holdfast.audit.seek.IndexMismatch;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.audit.why.IndexedWhy;
import dev.holdfast.audit.why.Why;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.state.Aliases;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.journal.CheckpointPlan;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers questions about the past. Where the journal has an index of its decisions, as on a cluster, it reads only the
 * parts that an answer needs. Without an index, or with one that does not match, it folds the whole journal. For one
 * thread.
 */
public final class History {

    /** The recent past starts one checkpoint earlier if the newest is fewer than this many entries old. */
    private static final long RECENT_ENTRIES = CheckpointPlan.HOURLY.entries() * 3 / 4;

    private final Supplier<Past> whole;
    private final Supplier<Indexed> source;
    private final Consumer<String> notes;

    /**
     * A journal and its index.
     *
     * @param newest number of the newest decision that both are known to hold
     * @param decisions reads {@code cluster.events}
     */
    public record Indexed(SeekableJournal journal, long newest, Supplier<List<Decision>> decisions) {

        DecisionIndex index() {
            return new DecisionIndex(decisions.get(), newest, journal);
        }
    }

    /** A fold, and whether the journal holds entries before it. */
    public record Recent(Past past, boolean leavesOut) {}

    private History(Supplier<Past> whole, Supplier<Indexed> source, Consumer<String> notes) {
        this.whole = whole;
        this.source = source;
        this.notes = notes;
    }

    /** Of a journal without an index. */
    public static History of(Supplier<Past> whole) {
        return new History(whole, null, note -> {});
    }

    /**
     * Of a journal with an index.
     *
     * @param source asked once for each question; may throw {@link IndexMismatch}
     * @param notes gets a sentence for people when the whole journal has to be read
     */
    public static History of(Supplier<Past> whole, Supplier<Indexed> source, Consumer<String> notes) {
        return new History(whole, source, notes);
    }

    /**
     * Asks why.
     *
     * @param until later decisions are not known; {@link Instant#MAX} for all
     * @param question may be asked twice, so it must print nothing
     */
    public <T> T why(Instant until, Function<Why, T> question) {
        return answer(
                indexed -> question.apply(IndexedWhy.of(indexed.journal(), indexed.index(), until)),
                past -> question.apply(new Why(past, until)));
    }

    /** The receipts of all outages, oldest first. */
    public List<Receipt> receipts() {
        return receipts(_ -> true, Integer.MAX_VALUE);
    }

    /** The newest receipts of the outages whose last decision is wanted, oldest first. */
    public List<Receipt> receipts(Predicate<Decision> wanted, int most) {
        return answer(
                indexed -> new IndexedReceipts(indexed.journal(), indexed.index()).newest(wanted, most),
                past -> Receipts.of(past).reversed().stream()
                        .filter(receipt -> wanted.test(receipt.recovered().decision()))
                        .limit(most)
                        .toList()
                        .reversed());
    }

    /** When the first of the wanted decisions was made. */
    public Optional<Instant> timeOfFirst(Predicate<Decision> wanted) {
        return timeOf(wanted, (first, second) -> first);
    }

    /** When the last of the wanted decisions was made. */
    public Optional<Instant> timeOfLast(Predicate<Decision> wanted) {
        return timeOf(wanted, (first, second) -> second);
    }

    private Optional<Instant> timeOf(Predicate<Decision> wanted, BinaryOperator<Decision> choice) {
        return answer(
                indexed -> indexed.index().kept().stream()
                        .filter(wanted)
                        .reduce(choice)
                        .map(decision ->
                                indexed.journal().locate(decision).input().recordedAt()),
                past -> {
                    Map<Decision, Instant> times = new LinkedHashMap<>();
                    past.forEachRemaining(turn -> turn.decisions().stream()
                            .map(JournalDecision::decision)
                            .filter(wanted)
                            .forEach(decision -> times.put(decision, turn.recordedAt())));
                    return times.keySet().stream().reduce(choice).map(times::get);
                });
    }

    /** The receipt that holds the decision of that number, or the newest of the guest of that name. */
    public Optional<Receipt> receipt(String subject) {
        return answer(indexed -> new IndexedReceipts(indexed.journal(), indexed.index()).find(subject), past -> {
            Receipts receipts = new Receipts();
            Aliases aliases = aliasesAfter(past, receipts::take);
            return Receipts.find(receipts.all(), subject, aliases);
        });
    }

    /** Which guest a name meant, and when. */
    public Aliases aliases() {
        return answer(indexed -> indexed.index().aliases(), past -> aliasesAfter(past, _ -> {}));
    }

    private static Aliases aliasesAfter(Past past, Consumer<Past.Turn> each) {
        ClusterState state = ClusterState.EMPTY;
        while (past.hasNext()) {
            Past.Turn turn = past.next();
            each.accept(turn);
            state = turn.after();
        }
        return state.storage().names();
    }

    /** All of the past that is kept. */
    public Past all() {
        return whole.get();
    }

    /** The past from that time on, with the turns since the checkpoint before it. */
    public Past since(Instant time) {
        return answer(indexed -> indexed.journal().pastFrom(indexed.journal().checkpointBefore(time)), past -> past);
    }

    /** The past from one or two checkpoints before that time; all of it without an index. */
    public Recent recent(Instant until) {
        return answer(indexed -> recent(indexed.journal(), until), past -> new Recent(past, false));
    }

    private static Recent recent(SeekableJournal journal, Instant until) {
        long start = journal.checkpointBefore(until);
        if (journal.entryBefore(journal.offsetAt(until)) - journal.entryBefore(start) < RECENT_ENTRIES) {
            start = journal.checkpointBefore(start);
        }
        return new Recent(journal.pastFrom(start), start > journal.begin());
    }

    private <T> T answer(Function<Indexed, T> byIndex, Function<Past, T> byFold) {
        if (source != null) {
            try {
                return byIndex.apply(source.get());
            } catch (IndexMismatch mismatch) {
                notes.accept("Reading the whole journal, which can take long: " + mismatch.getMessage() + ".");
            }
        }
        return byFold.apply(whole.get());
    }
}
