package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.GuestSnapshots;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes or deletes a named snapshot. */
@Command(
        name = "snapshot",
        description = {
            "Take a snapshot of a guest, and keep it under a name.",
            "It is copied to every node that holds a replica, and stays until you delete it."
        },
        footer = {
            "  ./holdfast guest snapshot shop before-update",
            "  ./holdfast guest snapshot shop before-update --delete"
        })
final class GuestSnapshot extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "Name of the snapshot.")
    private String name;

    @Option(names = "--delete", description = "Delete it instead.")
    private boolean delete;

    @Override
    public Integer call() {
        return ask(
                change,
                context -> delete
                        ? context.operator().ask(new OperatorCommand.DeleteSnapshot(guest, name))
                        : new GuestSnapshots(context, guest).take(name, false));
    }
}
