package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Presses the reset button of a machine. */
@Command(
        name = "reset",
        description = {"Reset a virtual machine, without shutting it down."},
        footer = {"  ./holdfast guest reset shop --yes"})
final class GuestReset extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(names = "--yes", description = "Do not ask first.")
    private boolean yes;

    @Override
    public Integer call() {
        if (!yes) {
            Confirmation.require(guest + " restarts at once, and loses what it has not saved.", "yes");
        }
        return ask(
                change,
                context -> context.operator().ask(new OperatorCommand.RequestAction(guest, GuestAction.RESET, null)));
    }
}
