package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.operations.guest.MachineDrives;
import dev.holdfast.view.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the disc in a machine. */
@Command(
        name = "disc",
        description = {"Change or eject the disc of a virtual machine."},
        footer = {"  ./holdfast guest disc shop /srv/iso/virtio-win.iso", "  ./holdfast guest disc shop --eject"})
final class GuestDisc extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "An ISO image: its absolute path on the nodes, or its name in the volume.")
    private String file;

    @Option(names = "--eject", description = "Leave the drive empty.")
    private boolean eject;

    @Override
    public Integer call() {
        if (eject == (file != null)) {
            throw Failure.badInput("give either an ISO image or --eject");
        }
        return ask(change, context -> new MachineDrives(context, guest).insert(eject ? MachineDisk.NO_DISC : file));
    }
}
