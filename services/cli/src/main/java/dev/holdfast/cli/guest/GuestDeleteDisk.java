package dev.holdfast.cli.guest;

import dev.holdfast.cli.terminal.Confirmation;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.guest.UnusedDisks;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes an unused disk of a VM. */
@NullMarked
@Command(
        name = "delete-disk",
        description = {
            "Delete a disk that was taken out of a virtual machine.",
            "The VM must run, and must have been started without that disk. Named snapshots and backups keep it."
        },
        footer = {"  ./holdfast guest delete-disk shop data.raw"})
final class GuestDeleteDisk extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "An unused disk, as 'guest show' lists it.")
    private String file = "";

    @Option(names = "--yes", description = "Do not ask first.")
    private boolean yes;

    @Override
    public Integer call() {
        return ask(
                change,
                context -> new UnusedDisks(context, guest)
                        .delete(file, yes ? context::say : effect -> Confirmation.require(effect, "yes")));
    }
}
