package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.guest.UnusedDisks;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Puts an unused disk back into a VM. */
@NullMarked
@Command(
        name = "attach-disk",
        description = {
            "Put a disk that was taken out back into a virtual machine.",
            "It has its old data, and a new serial number. It comes in as a disk of 'guest add-disk' does."
        },
        footer = {"  ./holdfast guest attach-disk shop data.raw"})
final class GuestAttachDisk extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "An unused disk, as 'guest show' lists it.")
    private String file = "";

    @Override
    public Integer call() {
        return ask(change, context -> new UnusedDisks(context, guest).attach(file));
    }
}
