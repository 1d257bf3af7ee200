package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.restore.GuestCloning;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a new guest of a named snapshot. */
@Command(
        name = "clone",
        description = {
            "Make a new guest of a snapshot.",
            "The copy is stopped, and has its own address, uuid and MAC addresses. Run this on a node that holds the snapshot."
        },
        footer = {"  ./holdfast guest clone shop before-update shop-test"})
final class GuestClone extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "SNAPSHOT", description = "Name of the snapshot.")
    private String snapshot;

    @Parameters(index = "2", paramLabel = "NEW", description = "Name of the new guest.")
    private String name;

    @Option(
            names = "--address",
            paramLabel = "IP",
            description = "Address of the copy. A VM on a bridge needs one if the original has one.")
    private String address;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "The node on this host that gets the data. Default: the first node")
    private String node;

    @Override
    public Integer call() {
        return ask(
                change,
                context -> new GuestCloning(context, TargetNode.find(data(), node), progress())
                        .run(guest, snapshot, name, address));
    }
}
