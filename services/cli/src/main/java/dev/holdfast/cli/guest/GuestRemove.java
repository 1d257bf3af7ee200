package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has a guest forgotten. */
@Command(
        name = "remove",
        description = {
            "Stop a guest and remove it from the cluster.",
            "Its volumes stay on the nodes.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast guest remove shop-db")
final class GuestRemove extends GuestChange {

    @Option(
            names = "--leave-running",
            description = "Leave the guest running. The cluster no longer manages or recovers it, and forgets it when it ends. "
                    + "It still stops when its node's services stop.")
    private boolean leaveRunning;

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.remove(guest, leaveRunning);
    }
}
