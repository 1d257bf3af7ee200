package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.operations.replica.RequestedCopy;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.SnapshotText;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a guest copied at once and says what came of it at each target. */
@Command(
        name = "now",
        description = {
            "Take a snapshot of a running guest and send it to its targets.",
            "Exits with 0 if every target has the snapshot. A failed transfer is retried; 'replicas' shows when.",
        },
        footer = "  ./holdfast replicate now shop-db")
final class ReplicateNow extends ChangingVerb {

    private static final Listing<RequestedCopy.Line> LISTING = new Listing<>(ReplicateNow::fields)
            .column("TARGET", RequestedCopy.Line::target)
            .column("RESULT", line -> word(line.result()))
            .column("BYTES", line -> line.bytes() == null ? null : line.bytes().toString())
            .column("TOOK", line -> Span.of(line.took()))
            .column("REASON", RequestedCopy.Line::reason);

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description = "How long to wait for the transfers. Default: ${DEFAULT-VALUE}")
    private Duration limit;

    @Override
    public Integer call() {
        return operate(change, context -> show(RequestedCopy.ask(context, guest, limit)));
    }

    private int show(RequestedCopy copy) {
        screen().progress(guest + " snapshot " + SnapshotText.of(copy.taken().snapshot()) + " taken on "
                + copy.taken().node() + ", guest paused " + copy.taken().pauseMs() + " ms"
                + (copy.taken().hookFailure() == null ? "" : ", " + SnapshotTaken.problem(copy.taken().hookFailure())));
        screen().list(LISTING, copy.lines());
        return copy.isEverywhere() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Fields fields(RequestedCopy.Line line) {
        return Fields.of("target", line.target())
                .and("result", line.result())
                .and("snapshot", line.snapshot().id())
                .and("bytes", line.bytes())
                .and("tookMs", line.took())
                .and("reason", line.reason());
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
