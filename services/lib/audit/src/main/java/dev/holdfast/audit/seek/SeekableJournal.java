package dev.holdfast.audit.seek;

import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry;
import dev.holdfast.core.event.JournalEntry.JournalCheckpoint;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.Message;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.input.Consumed;
import dev.holdfast.encoding.input.InputReader;
import dev.holdfast.encoding.journal.Chain;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A journal that can be entered anywhere. It is searched by the offsets of the heartbeat log, which its inputs and
 * decisions carry. Those are called ticks here, to keep them apart from the journal's own offsets. For one thread.
 */
public final class SeekableJournal {

    /** A search by content looks at this many heartbeats in each place: more than one from each node. */
    private static final int SAMPLE = 15;

    private final Codecs codecs;
    private final JournalLog log;
    private final Pages pages;
    private final JournalReader reader;
    private final InputReader inputs;
    /** The offset of each tick that a search has met. */
    private final NavigableMap<Long, Long> ticks = new TreeMap<>();

    /** An entry, its offset and its value. */
    public record Found(long offset, JournalEntry entry, byte[] value) {}

    /** A decision as the journal holds it, with the input that led to it. */
    public record Located(long inputOffset, JournalInput input, JournalDecision decided, String hash) {}

    public SeekableJournal(Codecs codecs, JournalLog log) {
        this.codecs = codecs;
        this.log = log;
        this.pages = new Pages(log);
        this.reader = new JournalReader(codecs);
        this.inputs = new InputReader(codecs);
    }

    public long begin() {
        return log.begin();
    }

    public long end() {
        return log.end();
    }

    /** Whether its first entry is still kept. */
    public boolean isWhole() {
        return from(begin())
                .findFirst()
                .map(first -> first.entry().entry() == 1)
                .orElse(true);
    }

    /** Number of the last entry before that offset; 0 for none. */
    public long entryBefore(long offset) {
        return before(offset).findFirst().map(found -> found.entry().entry()).orElse(0L);
    }

    /** The first tick that is kept; {@link Long#MAX_VALUE} for none. */
    public long firstTick() {
        return firstTickAmong(from(begin())).orElse(Long.MAX_VALUE);
    }

    /** The last tick; -1 for none. */
    public long lastTick() {
        return firstTickAmong(before(end())).orElse(-1L);
    }

    /** The entries from that offset on. Records that are no entries are skipped. */
    public Stream<Found> from(long offset) {
        return entries(pages.forward(offset));
    }

    private Stream<Found> before(long offset) {
        return entries(pages.backward(offset));
    }

    private Stream<Found> entries(Stream<JournalLog.Stored> records) {
        return records.map(stored -> reader.read(stored.value()) instanceof JournalReader.Line.Read read
                        ? new Found(stored.offset(), read.entry(), stored.value())
                        : null)
                .filter(Objects::nonNull);
    }

    /** What an input says. */
    public Message body(JournalInput input) {
        return inputs.read(Consumed.of(input)).input().body();
    }

    /** The fold from the first checkpoint at or after that offset, or from entry 1. */
    public Past pastFrom(long offset) {
        return new Past(
                codecs, pages.forward(offset).map(JournalLog.Stored::value).iterator());
    }

    /** Offset of the last checkpoint that starts before that offset, or else the beginning. */
    public long checkpointBefore(long offset) {
        return checkpointBetween(begin(), offset).orElse(begin());
    }

    /** Offset of the last checkpoint that starts at or after {@code from} and before {@code to}. */
    public Optional<Long> checkpointBetween(long from, long to) {
        return before(to)
                .takeWhile(found -> found.offset() >= from)
                .filter(found -> found.entry() instanceof JournalCheckpoint part && part.part() == 1)
                .findFirst()
                .map(Found::offset);
    }

    /** Offset of the last checkpoint whose fold reaches that time, or else the beginning. */
    public long checkpointBefore(Instant time) {
        long offset = checkpointBefore(offsetAt(time));
        while (offset > begin() && !reaches(pastFrom(offset), time)) {
            offset = checkpointBefore(offset);
        }
        return offset;
    }

    private static boolean reaches(Past past, Instant time) {
        return past.hasNext() && !past.peek().recordedAt().isAfter(time);
    }

    /** An offset near that time, by the clocks of most nodes. */
    public long offsetAt(Instant time) {
        if (time.equals(Instant.MAX)) {
            return end();
        }
        return bisect(
                begin(),
                end(),
                sample -> !sample.isEmpty()
                        && !sample.stream()
                                .map(JournalInput::recordedAt)
                                .sorted()
                                .toList()
                                .get(sample.size() / 2)
                                .isAfter(time));
    }

    /**
     * Binary search between two offsets.
     *
     * @param isBefore whether the heartbeats at some place come before what is looked for
     * @return an offset shortly before the place where that stops being true
     */
    public long bisect(long from, long to, Predicate<List<JournalInput>> isBefore) {
        long low = from;
        long high = to;
        while (high - low > Pages.SIZE) {
            long middle = low + (high - low) / 2;
            List<JournalInput> sample = from(middle)
                    .filter(SeekableJournal::isTick)
                    .limit(SAMPLE)
                    .map(found -> (JournalInput) found.entry())
                    .toList();
            if (isBefore.test(sample)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** An offset at that tick or shortly before it; the beginning if the tick is not kept. */
    public long offsetOf(long tick) {
        if (ticks.isEmpty() || tick < ticks.firstKey() || tick > ticks.lastKey()) {
            firstTick();
            lastTick();
        }
        if (ticks.floorKey(tick) == null) {
            return begin();
        }
        long high = end();
        for (int step = 1; ; step++) {
            Map.Entry<Long, Long> below = ticks.floorEntry(tick);
            Map.Entry<Long, Long> above = ticks.ceilingEntry(tick);
            long low = below.getValue();
            high = above == null ? low : Math.min(high, above.getValue());
            if (high - low <= 2 * Pages.SIZE) {
                return low;
            }
            // Heartbeats are spread almost evenly. Every third step halves the range, in case they are not.
            double share = step % 3 == 0 ? 0.5 : (double) (tick - below.getKey()) / (above.getKey() - below.getKey());
            long guess = Math.clamp(low + (long) (share * (high - low)), low + Pages.SIZE, high - Pages.SIZE);
            long met = firstTickAmong(from(guess)).orElse(Long.MAX_VALUE);
            if (met < below.getKey()) {
                throw new IndexMismatch("the heartbeat log started again at a lower offset");
            }
            high = met > tick ? guess : high;
        }
    }

    /** The entries from about the first tick up to the last, with all that came before the next one. */
    public Stream<Found> between(long firstTick, long lastTick) {
        return from(offsetOf(firstTick)).takeWhile(found -> !isTick(found) || tick(found) <= lastTick);
    }

    /**
     * Finds a decision of the index.
     *
     * @throws IndexMismatch if the journal does not hold exactly that decision
     */
    public Located locate(Decision decision) {
        long tick = decision.cause().logOffset();
        Found input = null;
        for (Iterator<Found> entries = between(tick, tick).iterator(); entries.hasNext(); ) {
            Found found = entries.next();
            if (found.entry() instanceof JournalInput) {
                input = found;
            } else if (input != null
                    && found.entry() instanceof JournalDecision decided
                    && decided.decision().equals(decision)) {
                return new Located(
                        input.offset(), (JournalInput) input.entry(), decided, Chain.text(Chain.of(found.value())));
            }
        }
        throw new IndexMismatch("decision " + decision.sequence() + " is not at its place in the journal");
    }

    private Optional<Long> firstTickAmong(Stream<Found> entries) {
        return entries.filter(SeekableJournal::isTick).findFirst().map(this::remember);
    }

    private long remember(Found found) {
        ticks.put(tick(found), found.offset());
        return tick(found);
    }

    private static boolean isTick(Found found) {
        return found.entry() instanceof JournalInput input
                && input.at().topic().equals(TopicCatalogue.NODE_HEARTBEATS.name());
    }

    private static long tick(Found found) {
        return ((JournalInput) found.entry()).at().offset();
    }
}
