package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.guest.GuestRenaming;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a guest another name. */
@Command(
        name = "rename",
        description = {
            "Give a guest another name.",
            "It keeps its data, addresses, history and backups. A running guest is stopped and started again, after a question.",
        },
        footer = "  ./holdfast guest rename shop-db orders-db --yes")
final class GuestRename extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "NEW", description = "Its new name.")
    private String to;

    @Option(names = "--yes", description = "Restart a running guest without a question.")
    private boolean yes;

    @Override
    public Integer call() {
        String question = guest + " runs. It is stopped, renamed to " + to + ", and started again.";
        return ask(
                change,
                context -> new GuestRenaming(context, guest, to).run(yes, () -> Confirmation.require(question, "yes")));
    }
}
