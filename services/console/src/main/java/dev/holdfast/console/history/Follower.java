package dev.holdfast.console.history;

import dev.holdfast.audit.fold.Past.Turn;
import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.audit.receipt.Receipts;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.console.live.Reading;
import dev.holdfast.view.journal.GrowingFold;
import dev.holdfast.view.journal.GrowingJournal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps the lanes and outages of the last hour or day. While somebody looks, it folds the new entries after each
 * decision and every ten seconds.
 */
final class Follower implements AutoCloseable {

    private static final int REFRESH_SECONDS = 10;
    /** Others get their turn in the queue after so many. */
    private static final int TURNS_AT_ONCE = 50_000;

    private static final int MOST_SPANS = 1_000;
    private static final int MOST_OUTAGES = 1_000;

    private final Supplier<GrowingJournal> journals;
    private final Duration length;
    private final Aside<Followed> aside;

    // Only the queue's thread uses the fields below.
    private GrowingJournal journal;
    private GrowingFold fold;
    private Lanes.Reading lanes;
    private Receipts receipts;
    private Instant lastRead;
    private long gaps;
    private long incomplete;

    /**
     * What has been read.
     *
     * @param lanes as they were read; null until the journal's end was reached once
     * @param drawn the same, ready to be drawn
     * @param outages that ended since the last gap, newest first
     * @param gaps changes whenever an outage may be missing from them
     * @param percent 100 at the journal's end
     */
    record Followed(Lanes lanes, Lanes drawn, List<OutageList.Row> outages, long gaps, int percent) {

        boolean isAtEnd() {
            return percent == 100;
        }
    }

    Follower(Supplier<GrowingJournal> journals, Duration length, FoldQueue queue) {
        this.journals = journals;
        this.length = length;
        this.aside = new Aside<>(queue);
    }

    Duration length() {
        return length;
    }

    /** What is known. Does not wait. */
    Aside.Known<Followed> look(Reading reading) {
        Followed known = aside.known().value();
        Object version = known == null || !known.isAtEnd()
                ? new Object()
                : List.of(News.newestNumber(reading), reading.at().getEpochSecond() / REFRESH_SECONDS);
        return aside.look(reading.at(), version, before -> read(reading.at(), before));
    }

    private Followed read(Instant now, Followed before) {
        try {
            if (fold == null || lastRead.isBefore(now.minus(length))) {
                begin(now.minus(length));
            }
            lastRead = now;
            boolean isAtEnd = fold.advance(TURNS_AT_ONCE, this::take);
            lanes.forget(length, MOST_SPANS);
            if (isAtEnd) {
                Lanes read = lanes.soFar();
                List<OutageList.Row> outages = outages();
                Lanes drawn = Bars.drawable(read.between(read.to().minus(length), read.to()));
                return new Followed(read, drawn, outages, gaps + incomplete, 100);
            }
            int percent = Math.min(99, fold.percent());
            return before == null
                    ? new Followed(null, null, List.of(), 0, percent)
                    : new Followed(before.lanes(), before.drawn(), before.outages(), before.gaps(), percent);
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private void begin(Instant from) {
        close();
        journal = journals.get();
        fold = new GrowingFold(journal, from);
        lanes = new Lanes.Reading(Instant.EPOCH, Instant.MAX, name -> true);
        forgetOutages();
    }

    private void take(Turn turn) {
        lanes.take(turn);
        receipts.take(turn);
    }

    /** An outage that began before the fold is left to the index of decisions. */
    private List<OutageList.Row> outages() {
        if (receipts.all().size() > MOST_OUTAGES) {
            forgetOutages();
        }
        List<Receipt> all =
                receipts.all().stream().filter(receipt -> !receipt.isLive()).toList();
        List<OutageList.Row> whole = all.reversed().stream()
                .filter(receipt -> receipt.whole() && receipt.begunAt() != null)
                .map(OutageList.Row::of)
                .toList();
        incomplete = all.size() - whole.size();
        return whole;
    }

    private void forgetOutages() {
        receipts = new Receipts();
        gaps += incomplete + 1;
        incomplete = 0;
    }

    /** For the queue's thread. */
    @Override
    public void close() {
        GrowingJournal open = journal;
        fold = null;
        journal = null;
        if (open != null) {
            open.close();
        }
    }
}
