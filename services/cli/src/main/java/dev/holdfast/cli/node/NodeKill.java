package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.setup.local.Pulled;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Pulls the plug. */
@Command(
        name = "kill",
        description = "Simulate a power failure: kill all processes of a node, including its guests.",
        footer = "  ./holdfast node kill a")
final class NodeKill extends Verb {

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The nodes to kill, all at the same moment.")
    private List<String> nodes;

    @Override
    public Integer call() {
        LocalCluster cluster = cluster();
        boolean isAnyOn = !nodes.stream().map(cluster::node).filter(LocalNode::isOn).toList().isEmpty();
        if (isAnyOn && LocalAccess.missingVoters(cluster).awaited().isEmpty()) {
            costs().warn(() -> LocalAccess.to(cluster), Plan.kill(nodes));
        }
        Pulled pulled = cluster.kill(nodes.toArray(String[]::new));
        String names = String.join(", ", nodes);
        return done(
                pulled.killed().isEmpty()
                        ? names + ": already off."
                        : "Killed " + names + ": " + pulled.killed().size() + " processes in "
                                + Span.of(pulled.took()) + ".",
                Fields.of("nodes", nodes)
                        .and("at", pulled.at())
                        .and("tookMicros", pulled.took().toNanos() / 1_000)
                        .and("killed", pulled.killed().stream().map(ProcessFields::of).toList()));
    }
}
