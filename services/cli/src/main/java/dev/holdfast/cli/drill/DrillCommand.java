package dev.holdfast.cli.drill;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cli.verb.TopCommand;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.drill.DrillReport;
import dev.holdfast.operations.drill.SwitchoverDrill;
import dev.holdfast.setup.drill.FailoverDrill;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.receipt.ReceiptFields;
import dev.holdfast.view.receipt.ReceiptText;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A rehearsal on the live cluster. */
@Command(
        name = "drill",
        description = {
            "Test switchover or failover on the live cluster and save the receipts.",
            "Without --pull, each guest moves to another node and back. This causes two short outages and no data loss.",
            "With --pull, a node loses power (all its processes get SIGKILL), its guests fail over, and the node is "
                    + "powered on again. This works only if all nodes run on one host.",
            "The 'drill:' key in a guest's specification sets what is allowed: forbidden, switchover (the default) or "
                    + "pull. The cluster refuses the drill unless it is healthy, and records every step in its log. Receipts "
                    + "are saved as HTML and JSON in receipts/ in the cluster's folder.",
        },
        footer = {
            "  ./holdfast drill                        move every guest that allows it, and move it back",
            "  ./holdfast drill shop-db --check        only check whether a drill is allowed now",
            "  ./holdfast drill --pull shop-db --yes   power off the node that runs shop-db",
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the drill passed",
            "1:the drill was refused or failed; the output says why",
            "2:invalid command line; nothing was done",
            "3:no cluster, no answer from the cluster, or no quorum",
        })
public final class DrillCommand extends ChangingVerb implements TopCommand {

    private static final String USUAL_WHY = "by hand";

    @Parameters(arity = "0..*", paramLabel = "GUEST", description = "The guests to move. Default: all guests that allow it")
    private List<String> guests = List.of();

    @Option(
            names = "--pull",
            paramLabel = "NODE|GUEST",
            description = "Power off this node, or the node that runs this guest.")
    private String pull;

    @Option(names = "--yes", description = "Confirm --pull. The outage and the data loss are real.")
    private boolean yes;

    @Option(
            names = "--max-rpo",
            paramLabel = "DURATION",
            description = "Refuse the drill if an affected guest's newest replica is older than this. Default: twice "
                    + "the guest's replication interval, at least 10s")
    private Duration maxLoss;

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            description = "How long a guest may take to answer again. Default: 1m; with --pull 1m after its node can be fenced")
    private Duration within;

    @Option(names = "--check", description = "Only check whether the drill is allowed now. Change nothing.")
    private boolean check;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        if (pull != null && !guests.isEmpty()) {
            throw Failure.badInput("--pull " + pull + ": do not name guests with --pull. The drill affects all guests on that node");
        }
        return operate(change, plain -> {
            OperationContext context = plain.because(change.why().equals(USUAL_WHY) ? "drill" : "drill: " + change.why());
            return pull == null ? move(context) : pull(context);
        });
    }

    private int move(OperationContext context) {
        SwitchoverDrill drill = new SwitchoverDrill(context, guests, maxLoss);
        return check ? checked(drill.against()) : show(drill.run(within));
    }

    private int pull(OperationContext context) {
        // A cluster of machines of their own is refused before anything else.
        LocalCluster cluster = check ? null : cluster();
        FailoverDrill drill = new FailoverDrill(context, pull, maxLoss);
        if (check) {
            List<String> against = drill.against();
            return checked(against.isEmpty() ? costs().against(context.access(), drill.plan(), force, change) : against);
        }
        if (!yes) {
            throw Failure.badInput("--pull " + pull + ": nothing was done. Add --yes to power off the node");
        }
        costs().require(context.access(), drill.plan(), force, change);
        return show(drill.run(cluster, within));
    }

    private int checked(List<String> against) {
        boolean well = against.isEmpty();
        screen().result(
                well ? "the drill is allowed" : "no drill: " + String.join("; ", against),
                Fields.of("allowed", well).and("against", against));
        return well ? ExitCode.OK : ExitCode.FAILED;
    }

    private int show(DrillReport report) {
        String cluster = config().name();
        if (screen().isJson()) {
            screen().result("", Fields.of("passed", report.passed())
                    .and("faults", report.faults())
                    .and("receipts", report.receipts().stream().map(each -> ReceiptFields.of(each, cluster)).toList())
                    .and("files", report.files()));
        } else {
            for (int i = 0; i < report.receipts().size(); i++) {
                ReceiptText.lines(report.receipts().get(i), cluster, ZoneId.systemDefault()).forEach(screen()::line);
                screen().line("  saved as " + report.files().get(i));
                screen().line("");
            }
            screen().line(report.passed() ? "PASSED: the drill completed as expected" : "FAILED: " + String.join("; ", report.faults()));
        }
        return report.passed() ? ExitCode.OK : ExitCode.FAILED;
    }
}
