package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Lets a waiting guest recover with what there is. */
@Command(
        name = "accept-loss",
        description = {
            "Accept data loss so that a waiting guest can start from its newest replica.",
            "'status' shows how much data would be lost.",
        },
        footer = "  ./holdfast guest accept-loss shop-db")
final class GuestAcceptLoss extends GuestChange implements RunsOnNode {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.askAsThingsStand(new OperatorCommand.AcceptLoss(guest));
    }
}
