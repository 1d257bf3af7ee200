package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has a guest forgotten. */
@Command(
        name = "remove",
        description = "Stop a guest and forget it. Its volumes stay on the nodes.")
final class GuestRemove extends GuestChange {

    @Option(
            names = "--leave-running",
            description = "Leave it running where it runs; nothing is decided about it any more, not even its recovery, "
                    + "and it is forgotten once it has ended. It still ends with its node's services.")
    private boolean leaveRunning;

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.remove(guest, leaveRunning);
    }
}
