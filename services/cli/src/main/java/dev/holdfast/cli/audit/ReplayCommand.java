package dev.holdfast.cli.audit;

import dev.holdfast.audit.replay.Mismatch;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.replay.ReplayResult;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.journal.JournalSource;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Decides everything again and compares. */
@Command(
        name = "replay",
        description = {
            "Recompute all decisions from the journal and fail on any difference.",
            "The replay starts at the first entry. If that was deleted, it starts at the oldest checkpoint. "
                    + "It runs in memory and writes nothing.",
        },
        footer = {
            "  ./holdfast replay",
            "  ./holdfast replay --file incident.journal",
        })
public final class ReplayCommand extends JournalVerb implements TopCommand {

    @Option(
            names = "--from",
            paramLabel = "ENTRY",
            defaultValue = "1",
            description = "Start at the first checkpoint at or after this entry. Default: the first entry")
    private long from;

    @Override
    public Integer call() {
        if (from < 1) {
            throw Failure.badInput("--from " + from + ": entries are counted from 1");
        }
        try (JournalSource source = journal.open(this)) {
            ProgressListener.Pass bar = progress().pass("replayed", source.bounds());
            ReplayResult result = new Replay(source.codecs()).run(source.values(), from, bar::at);
            bar.end(result.entries());
            result.faults().forEach(fault -> screen().progress("fault: " + fault));
            result.firstMismatch().map(Mismatch::sentence).ifPresent(first -> screen().progress("first mismatch: " + first));
            screen().result(
                    result.entries() + " entries, " + result.inputs() + " inputs, " + result.decisions()
                            + " decisions: " + result.mismatches() + " mismatches, " + result.checkpoints()
                            + " checkpoints met, " + result.faults().size() + " faults; replayed from entry " + result.from(),
                    fields(result));
            return result.isSound() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private static Fields fields(ReplayResult result) {
        return Fields.of("entries", result.entries())
                .and("inputs", result.inputs())
                .and("decisions", result.decisions())
                .and("mismatches", result.mismatches())
                .and("checkpoints", result.checkpoints())
                .and("from", result.from())
                .and("firstMismatch", result.firstMismatch().map(Mismatch::sentence).orElse(null))
                .and("faults", result.faults())
                .and("entriesPerSecond", Math.round(result.entriesPerSecond()))
                .and("rules", result.rules().number());
    }
}
