package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.guest.DataDeletion;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a guest forgotten. */
@Command(
        name = "remove",
        description = {
            "Stop a guest and remove it from the cluster.",
            "Its volumes stay on the nodes, unless you add --delete-data.",
        },
        footer = {
            "  ./holdfast guest remove shop-db",
            "  ./holdfast guest remove shop-db --delete-data",
        })
final class GuestRemove extends ChangingVerb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(
            names = "--leave-running",
            description = "Leave the guest running. The cluster no longer manages or recovers it, and forgets it when it ends. "
                    + "It still stops when its node's services stop.")
    private boolean leaveRunning;

    @Option(
            names = "--delete-data",
            description = "Delete its volumes, replicas and branches on every node, after a question. Backups stay. "
                    + "Also for a guest that was removed earlier.")
    private boolean deleteData;

    @Option(names = "--yes", description = "With --delete-data: do not ask.")
    private boolean yes;

    @Override
    public Integer call() {
        if (leaveRunning && deleteData) {
            throw Failure.badInput("give --leave-running or --delete-data, not both");
        }
        return deleteData
                ? operate(change, context -> show(new DataDeletion(context, guest).run(this::confirm)))
                : ask(change, context -> context.operator().remove(guest, leaveRunning));
    }

    private void confirm(String consequence) {
        if (!yes) {
            Confirmation.require(consequence, guest);
        }
    }

    private int show(DataDeletion.Result result) {
        List<String> lines = new ArrayList<>();
        if (!result.deletedOn().isEmpty()) {
            lines.add("The data of " + guest + " is deleted on " + String.join(", ", result.deletedOn()) + ". Its backups stay.");
        } else if (result.pendingOn().isEmpty()) {
            lines.add("No node had data of " + guest + ".");
        }
        result.pendingOn().values().forEach(why -> lines.add(PlainText.line(why)));
        screen().result(String.join("\n", lines), Change.fields(result.answer())
                .and("deletedOn", result.deletedOn())
                .and("pendingOn", List.copyOf(result.pendingOn().keySet())));
        return result.failed() ? ExitCode.FAILED : ExitCode.OK;
    }
}
