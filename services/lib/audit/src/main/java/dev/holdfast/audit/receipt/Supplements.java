package dev.holdfast.audit.receipt;

import dev.holdfast.audit.seek.DecisionIndex;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.audit.seek.SeekableJournal.Found;
import dev.holdfast.audit.seek.SeekableJournal.Located;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Adds to a receipt the facts that may lie far before or after its outage. None of them needs a fold. */
final class Supplements {

    /** A node reports a snapshot, or the end of its lease, within this many ticks: 50 s with three nodes. */
    static final long NEAR = 300;

    private final SeekableJournal journal;
    private final DecisionIndex index;

    Supplements(SeekableJournal journal, DecisionIndex index) {
        this.journal = journal;
        this.index = index;
    }

    /** @param lastBeat the old node's clock at its last heartbeat that was folded; null if there was none */
    Receipt added(Receipt receipt, Duration lastBeat) {
        Receipt.Loss loss = receipt.loss();
        if (loss.snapshot() != null && loss.asOf() == null) {
            loss = new Receipt.Loss(
                    loss.window(), loss.snapshot(), takenAt(receipt), loss.interval(), loss.limit(), loss.leaseAndWd());
        }
        boolean mayHaveLivedOn =
                receipt.livedOn() == null && receipt.kind() == Receipt.Kind.FAILOVER && receipt.from() != null;
        return Receipts.with(
                receipt, kept(receipt), mayHaveLivedOn ? livedOn(receipt, lastBeat) : receipt.livedOn(), loss);
    }

    private Receipt.Kept kept(Receipt receipt) {
        AsideWatch watch = new AsideWatch(receipt);
        for (Decision later : index.from(receipt.number() + 1)) {
            if (watch.claims(later.event())) {
                Located found = journal.locate(later);
                return Receipts.kept(new Line(
                        found.decided().entry(), found.hash(), found.input().recordedAt(), null, later));
            }
        }
        return null;
    }

    /** The report of the snapshot stands among its owner's heartbeats of the same time, by the owner's own clock. */
    private Instant takenAt(Receipt receipt) {
        Snapshot snapshot = receipt.loss().snapshot();
        long started = index.before(receipt.number()).stream()
                .filter(each -> each.event() instanceof GuestEvent.StartGuest start
                        && start.guest().equals(receipt.guest())
                        && start.epoch() == snapshot.epoch())
                .findFirst()
                .map(start -> journal.offsetOf(start.cause().logOffset()))
                .orElse(journal.begin());
        long near = journal.bisect(
                started,
                journal.offsetOf(tick(receipt)),
                sample -> sample.stream()
                        .anyMatch(input -> journal.body(input) instanceof Heartbeat beat && isBefore(beat, snapshot)));
        return inputs(journal.from(near).limit(4 * NEAR))
                .filter(input -> journal.body(input) instanceof ReplicaReport.SnapshotTaken report
                        && report.snapshot().id().equals(snapshot.id()))
                .findFirst()
                .map(JournalInput::recordedAt)
                .orElse(null);
    }

    private static boolean isBefore(Heartbeat beat, Snapshot snapshot) {
        return beat.node().equals(snapshot.owner())
                && beat.incarnation().equals(snapshot.ownerIncarnation())
                && beat.sentAt().compareTo(snapshot.takenAt()) < 0;
    }

    /** A node that was cut off reports the end of its lease just before it joins again. */
    private Duration livedOn(Receipt receipt, Duration lastBeat) {
        Runner from = receipt.from();
        long back = index.kept().stream()
                .filter(each -> each.event() instanceof NodeEvent.NodeJoined joined
                        && joined.node().equals(from.node())
                        && from.incarnation().equals(joined.previous()))
                .findFirst()
                .map(joined -> joined.cause().logOffset())
                .orElseGet(journal::lastTick);
        Duration clock = lastBeat;
        for (JournalInput input :
                inputs(journal.between(back - NEAR, back + NEAR)).toList()) {
            if (input.entry() < receipt.recovered().entry()) {
                continue;
            }
            switch (journal.body(input)) {
                case Heartbeat beat when isOf(from, beat.node(), beat.incarnation()) -> clock = beat.sentAt();
                case Lapsed lapsed
                when isOf(from, lapsed.node(), lapsed.incarnation()) -> {
                    return clock != null && lapsed.at().compareTo(clock) > 0
                            ? lapsed.at().minus(clock)
                            : null;
                }
                default -> {}
            }
        }
        return null;
    }

    private static boolean isOf(Runner runner, String node, Incarnation incarnation) {
        return runner.node().equals(node) && runner.incarnation().equals(incarnation);
    }

    private static Stream<JournalInput> inputs(Stream<Found> entries) {
        return entries.map(Found::entry).filter(JournalInput.class::isInstance).map(JournalInput.class::cast);
    }

    private static long tick(Receipt receipt) {
        return receipt.recovered().decision().cause().logOffset();
    }
}
