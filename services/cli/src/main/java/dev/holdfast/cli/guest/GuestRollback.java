package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.RollbackRequest;
import dev.holdfast.view.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a guest back to a named snapshot. */
@Command(
        name = "rollback",
        description = {
            "Restart a guest from one of its snapshots.",
            "Its present data is kept as a branch. A disk that was added since keeps its data. A stopped guest goes back at its next start."
        },
        footer = {"  ./holdfast guest rollback shop before-update", "  ./holdfast guest rollback shop --cancel"})
final class GuestRollback extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", arity = "0..1", paramLabel = "SNAPSHOT", description = "Name of the snapshot.")
    private String name;

    @Option(names = "--cancel", description = "Cancel a rollback that has not happened yet.")
    private boolean cancel;

    @Option(names = "--yes", description = "Do not ask first.")
    private boolean yes;

    @Override
    public Integer call() {
        if (cancel == (name != null)) {
            throw Failure.badInput(
                    "give either a snapshot or --cancel. List them with './holdfast guest snapshots " + guest + "'");
        }
        return ask(
                change,
                context -> cancel
                        ? context.operator().ask(new OperatorCommand.RollBack(guest, null))
                        : new RollbackRequest(context, guest, name)
                                .run(yes ? context::say : effect -> Confirmation.require(effect, "yes")));
    }
}
