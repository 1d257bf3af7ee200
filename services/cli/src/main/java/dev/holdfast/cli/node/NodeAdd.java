package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.setup.node.NodeAddition;
import dev.holdfast.view.output.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a node that does not vote. */
@Command(
        name = "add",
        description = {
            "Add a non-voting node to the cluster.",
            "It holds replicas, runs guests and is fenced like any other node. It stores no part of the log, does not count for the "
                    + "quorum, and is no witness when another node is fenced. Only a cluster with one voter can get more, by 'cluster grow'.",
        },
        footer = {
            "  ./holdfast node add d                        single-host cluster; then './holdfast node start d'",
            "  ./holdfast node add d --address 10.77.0.14   creates a folder to move to that host",
        })
final class NodeAdd extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "Name of the node: lowercase letters, digits and dashes. It must be new.")
    private String node;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "Address of the node's host. Not for a single-host cluster. A host name is resolved once, on this host.")
    private String address;

    @Override
    public Integer call() {
        NodeAddition addition = new NodeAddition(config(), node, address);
        return operate(change, context -> {
            NodeAddition.Result result = addition.run(context);
            return done(
                    "Next: " + result.next(),
                    Fields.of("node", node)
                            .and("id", result.node().id())
                            .and("address", result.node().address())
                            .and("accepted", true)
                            .and("answer", result.answer())
                            .and("folder", result.folder().toString())
                            .and("next", result.next()));
        });
    }
}
