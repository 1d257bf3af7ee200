package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Wants a guest stopped. */
@Command(
        name = "stop",
        description = {
            "Stop a guest.",
            "Its specification and its replicas are kept.",
        },
        footer = "  ./holdfast guest stop shop-db")
final class GuestStop extends GuestChange implements RunsOnNode {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestStop(guest));
    }
}
