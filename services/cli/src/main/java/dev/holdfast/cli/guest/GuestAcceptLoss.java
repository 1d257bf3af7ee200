package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;

/** Lets a waiting guest recover with what there is. */
@Command(
        name = "accept-loss",
        description = "Accept the loss that a waiting guest states: the freshest replica is promoted.")
final class GuestAcceptLoss extends GuestChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.AcceptLoss(guest));
    }
}
