package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Moves a guest without loss. */
@Command(
        name = "switchover",
        description = "Move a running guest to another node without data loss.",
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast guest switchover shop-db --to b")
final class GuestSwitchover extends GuestChange {

    @Option(names = "--to", paramLabel = "NODE", description = "Target node. Default: the best node that has a replica")
    private String to;

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.Switchover(guest, to == null ? null : knownNode(to)));
    }
}
