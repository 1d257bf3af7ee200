package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Wants a guest stopped, whatever it is in. */
@Command(
        name = "disable",
        description = "Stop a guest and clear its error, pending move or wait.",
        footer = "  ./holdfast guest disable shop-db")
final class GuestDisable extends GuestChange implements RunsOnNode {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestDisable(guest));
    }
}
