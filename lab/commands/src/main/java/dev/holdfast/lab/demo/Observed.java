package dev.holdfast.lab.demo;

import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.lab.evidence.DoubleRunReport;
import dev.holdfast.lab.load.Gap;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.output.Wording;
import dev.holdfast.view.read.Occurrence.Decided;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a pull led to as it is seen from outside, in milliseconds from the kill. The receipt of the journal knows no kill:
 * it begins with the last sign of life.
 *
 * @param gap what the client saw of it; empty if nothing
 */
record Observed(
        Moment pulledAt, String victim, boolean guestHit, Phases phases, Optional<Gap> gap) {

    Long suspectedMs() {
        return millis(phases.suspected());
    }

    Long fencedMs() {
        return millis(phases.fenced());
    }

    /** Null for a bystander: its end promotes nothing. */
    Long promotedMs() {
        return guestHit ? millis(phases.promoted()) : null;
    }

    Long startedMs() {
        return guestHit ? millis(phases.started()) : null;
    }

    Long answeredMs() {
        return guestHit ? gap.filter(Gap::ended).map(ended -> pulledAt.millisTo(ended.to())).orElse(null) : null;
    }

    Long outageMs() {
        return gap.map(seen -> seen.length().toMillis()).orElse(null);
    }

    private Long millis(Optional<Decided> decided) {
        return decided.map(found -> pulledAt.millisTo(found.at())).orElse(null);
    }

    void print(Narrator narrator, RunResult result, ReplayResult replay, DoubleRunReport evidence) {
        narrator.say("");
        narrator.say("Result of run " + result.run() + ": " + victim + " pulled by "
                + result.how().name().toLowerCase(Locale.ROOT) + ", profile " + result.profile());
        gap.ifPresentOrElse(seen -> printOutage(narrator, seen), () -> line(narrator, "outage", "none"));
        printLoss(narrator, result);
        line(narrator, "double runs", result.doubleRuns() + ", by the evidence of " + evidence.runs() + " guest processes");
        line(narrator, "false fences", String.valueOf(result.falseFencings()));
        line(narrator, "replay", replay.mismatches() + " mismatches in " + replay.decisions() + " decisions");
        line(narrator, "verdict", result.verdict().name() + (result.reason() == null ? "" : ": " + result.reason()));
    }

    private void printOutage(Narrator narrator, Gap seen) {
        List<OutageParts.Mark> marks = List.of(
                new OutageParts.Mark("until " + victim + " was suspected", suspectedMs()),
                new OutageParts.Mark("until " + victim + " was fenced", fencedMs()),
                new OutageParts.Mark("to promote the replica", promotedMs()),
                new OutageParts.Mark("to start the guest", startedMs()));
        OutageParts outage = OutageParts.of(pulledAt.millisTo(seen.from()), seen.length().toMillis(), marks,
                seen.ended() ? "until the guest answered" : "and still no answer");
        line(narrator, "outage", OutageParts.seconds(outage.tenths()).strip() + ", as the client saw it");
        if (guestHit) {
            outage.parts().forEach(part -> line(narrator, "", OutageParts.seconds(part.tenths()) + "  " + part.phase()));
        }
    }

    /** The seconds come first: the share of the rows only says how short the run was. */
    private void printLoss(Narrator narrator, RunResult result) {
        if (result.rowsLost() == null) {
            line(narrator, "data lost", "unknown");
        } else if (result.rowsLost() == 0 || result.dataLossWindowMs() == null || result.verdict() != Verdict.PASS) {
            line(narrator, "data lost", result.rowsLost() + " of " + result.rowsAcknowledged() + " acknowledged rows");
        } else {
            line(narrator, "data lost", "the last " + Span.of(Duration.ofMillis(result.dataLossWindowMs())) + ": "
                    + result.rowsLost() + " rows, written after the last snapshot (one every " + Span.of(result.interval()) + ")");
            line(narrator, "", "These rows are still on the disk of " + victim + ", which keeps them in a branch when it returns.");
            line(narrator, "", Wording.here("A mirrored VM loses no acknowledged row: ./holdfast demo --guest vm --synchronous"));
        }
    }

    private static void line(Narrator narrator, String what, String value) {
        narrator.say("  %-12s  %s".formatted(what, value));
    }
}
