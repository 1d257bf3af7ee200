package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;

/** Ends the error state of a guest. */
@Command(
        name = "clear",
        description = "End the error state of a guest, once you have looked at it.")
final class GuestClear extends GuestChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.ClearGuest(guest));
    }
}
