package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Ends the error state of a guest. */
@Command(
        name = "clear",
        description = "Clear a guest's error, or its restarts, after you have fixed the cause.",
        footer = "  ./holdfast guest clear shop-db")
final class GuestClear extends GuestChange implements RunsOnNode {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.ClearGuest(guest));
    }
}
