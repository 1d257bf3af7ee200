package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.guest.MachineDrives;
import dev.holdfast.operations.imports.NewMachine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Gives a machine another disk. */
@Command(
        name = "add-disk",
        description = {
            "Add an empty disk to a virtual machine.",
            "A VM with a scsi drive and no mirror gets it at once, any other at its next start."
        },
        footer = {"  ./holdfast guest add-disk shop data.raw 200GiB"})
final class GuestAddDisk extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "FILE", description = "Name of the disk in the guest's volume.")
    private String file;

    @Parameters(index = "2", paramLabel = "SIZE", description = "Its size.")
    private String size;

    @Override
    public Integer call() {
        long bytes = NewMachine.bytes("size", size);
        return ask(change, context -> new MachineDrives(context, guest).addDisk(file, bytes));
    }
}
