package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes what diverged. */
@Command(
        name = "drop",
        description = {
            "Delete a divergent branch permanently.",
            "The branch may be the only copy of its data, so check it first. You cannot undo this.",
        },
        footer = "  ./holdfast replicas drop shop-db a NAME")
final class ReplicasDrop extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "GUEST", description = "The guest.")
    private String guest;

    @Parameters(index = "1", paramLabel = "NODE", description = "The node that has the branch.")
    private String node;

    @Parameters(index = "2", paramLabel = "NAME", description = "Name of the branch, as 'replicas' shows it.")
    private String name;

    @Override
    public Integer call() {
        knownNode(node);
        return ask(change, context -> context.operator().ask(new OperatorCommand.DropDivergent(guest, node, name)));
    }
}
