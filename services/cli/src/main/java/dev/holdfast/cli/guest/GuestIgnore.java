package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;

/** Wants nothing decided about a guest. */
@Command(
        name = "ignore",
        description = "Leave a guest as it is: it is neither started, stopped, moved nor recovered until 'guest start', 'stop' or 'disable'.")
final class GuestIgnore extends GuestChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestIgnore(guest));
    }
}
