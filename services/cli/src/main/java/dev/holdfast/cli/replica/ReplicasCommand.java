package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.OutputFormat;
import dev.holdfast.view.overview.BranchLines;
import dev.holdfast.view.overview.CopyLine;
import dev.holdfast.view.overview.CopyLines;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.overview.OverviewReader;
import dev.holdfast.view.overview.TransfersUnderWay;
import dev.holdfast.view.read.ClusterAccess;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Where the copies of guests are and how old, and what diverged. */
@Command(
        name = "replicas",
        description = {
            "Show the replicas of guests, their age and any divergent branches.",
            "AGE is how far a replica lags behind the newest heartbeat of the guest's node. "
                    + "AGE, LAST SUCCESS and NEXT use that node's clock. SENDING shows a transfer that takes longer than 5 s: its last "
                    + "reported progress, its speed and its duration. PROVEN says when a scrub last found the replica sound.",
            "A divergent branch holds data that was not replicated before another node took over. "
                    + "It is in volumes/GUEST/aside/NAME on the old node, and you can read it without a cluster. "
                    + "Only 'replicas drop' or the guest's replication.keepDivergent deletes it.",
        },
        footer = {
            "  ./holdfast replicas",
            "  ./holdfast replicas shop-db --divergent",
        },
        subcommands = ReplicasDrop.class)
public final class ReplicasCommand extends Verb implements TopCommand, RunsOnNode {

    @Parameters(arity = "0..1", paramLabel = "GUEST", description = "Show only this guest. Default: all guests")
    private String guest;

    @Option(names = "--divergent", description = "Show only divergent branches. -o tsv shows them only with this option.")
    private boolean divergent;

    @Override
    public Integer call() {
        try (ClusterAccess access = access()) {
            Overview overview = OverviewReader.readCopies(access);
            List<GuestState> guests =
                    guest == null ? overview.guests() : List.of(KnownGuest.named(overview.state().guests(), guest));
            show(overview, guests, TransfersUnderWay.read(access));
            return ExitCode.OK;
        }
    }

    private void show(Overview overview, List<GuestState> guests, TransfersUnderWay transfers) {
        List<BranchLines.Line> branches = BranchLines.of(guests);
        if (!divergent) {
            screen().list(CopyLines.listing(Instant.now()), CopyLine.of(overview, guests, transfers));
        }
        boolean text = screen().format() == OutputFormat.TEXT;
        if (!divergent && text && !branches.isEmpty()) {
            screen().line("");
        }
        // Two tables with different columns cannot be cut as one.
        if (divergent || screen().isJson() || text && !branches.isEmpty()) {
            screen().list(BranchLines.listing(overview), branches);
        }
    }
}
