package dev.holdfast.view.overview;

import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.core.message.ReplicaReport.TransferUnderWay;
import dev.holdfast.core.state.Replication;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The copies of guests, one line for each target. */
public final class CopyLines {

    private CopyLines() {}

    public static Listing<CopyLine> listing(Instant now) {
        return new Listing<>(CopyLines::fields)
                .column("GUEST", line -> line.guest().name())
                .column("OWNER", CopyLine::owner)
                .column("TARGET", CopyLine::target)
                .column("SNAPSHOT", line -> SnapshotText.of(line.snapshot()))
                .column("AGE", line -> line.age().map(Span::of).orElse(null))
                .column("LAST SUCCESS", line -> line.lastSuccess().map(age -> Span.of(age) + " ago").orElse(null))
                .column("BYTES", line -> line.hasArrived() ? Size.of(line.last().bytes()) : null)
                .column("RATE", line -> line.rate() == null ? null : Size.of(line.rate()) + "/s")
                .column("NEXT", CopyLines::next)
                .column("SENDING", CopyLines::underWay)
                .column("FAILURES", line -> String.valueOf(line.failures()))
                .column("NOTE", CopyLines::note)
                // Last, because scripts cut the columns before it by number.
                .column("PROVEN", line -> line.snapshot() == null ? null : ScrubLines.text(line.check(), now));
    }

    private static String next(CopyLine line) {
        if (line.guest().replication().isPaused()) {
            return "paused";
        }
        return line.nextRun().map(wait -> wait.isZero() ? "due" : "in " + Span.of(wait)).orElse(null);
    }

    private static String underWay(CopyLine line) {
        return line.underWay()
                .map(transfer -> Size.of(transfer.bytes())
                        + (transfer.total() > 0 ? " of " + Size.of(transfer.total()) : "")
                        + ", " + Size.of(line.rateUnderWay()) + "/s, for " + Span.of(transfer.took()))
                .orElse(null);
    }

    /** What went wrong with it; empty for nothing. */
    public static String note(CopyLine line) {
        List<String> notes = new ArrayList<>();
        Replication replication = line.guest().replication();
        if (line.guest().openMigration().filter(open -> open.target().node().equals(line.target())).isPresent()) {
            notes.add(line.guest().migration().toString());
        }
        if (line.last() != null && line.last().reason() != null) {
            notes.add(line.last().reason());
        }
        if (line.check().damage() != null) {
            notes.add(line.check().damage());
        }
        if (replication.isPaused()) {
            notes.add(paused(replication.hold()));
        }
        if (replication.problem() != null) {
            notes.add(replication.dropped() > 0
                    ? replication.dropped() + " snapshots dropped in a row: " + replication.problem()
                    : SnapshotTaken.problem(replication.problem()));
        }
        if (replication.missed() > 0) {
            notes.add(replication.missed() + " snapshots missed");
        }
        return String.join("; ", notes);
    }

    public static String paused(Replication.Hold hold) {
        return "replication paused by " + hold.who() + (hold.why().isBlank() ? "" : ": " + hold.why());
    }

    private static Fields fields(CopyLine line) {
        Replication replication = line.guest().replication();
        Replication.Target last = line.last();
        Fields fields = Fields.of("kind", "copy")
                .and("guest", line.guest().name())
                .and("owner", line.owner())
                .and("target", line.target())
                .and("snapshot", line.snapshot() == null ? null : line.snapshot().id())
                .and("epoch", line.snapshot() == null ? null : line.snapshot().epoch())
                .and("sequence", line.snapshot() == null ? null : line.snapshot().sequence())
                .and("ageMs", line.age().orElse(null))
                .and("lastSuccessMs", line.lastSuccess().orElse(null))
                .and("bytes", line.hasArrived() ? last.bytes() : null)
                .and("bytesPerSecond", line.rate())
                .and("nextRunMs", line.nextRun().orElse(null))
                .and("sendingBytes", line.underWay().map(TransferUnderWay::bytes).orElse(null))
                .and("sendingTotalBytes", line.underWay().map(TransferUnderWay::total).filter(total -> total > 0).orElse(null))
                .and("sendingBytesPerSecond", line.rateUnderWay())
                .and("sendingForMs", line.underWay().map(TransferUnderWay::took).orElse(null))
                .and("failures", line.failures())
                .and("reason", last == null ? null : last.reason())
                .and("paused", replication.isPaused())
                .and("pausedWhy", replication.isPaused() ? replication.hold().why() : null)
                .and("snapshotsMissed", replication.missed())
                .and("snapshotsDropped", replication.dropped())
                .and("snapshotProblem", replication.problem());
        return ScrubLines.with(fields, line.check());
    }
}
