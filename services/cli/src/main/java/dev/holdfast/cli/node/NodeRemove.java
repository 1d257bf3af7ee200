package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.setup.node.NodeRemoval;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes a node that does not vote. */
@Command(
        name = "remove",
        description = {
            "Remove a non-voting node permanently.",
            "The node must be stopped or fenced. It must not hold the only replica or the newest data of any guest.",
            "The cluster no longer uses its replicas. Its folder is moved aside. Its name cannot be used again.",
        },
        footer = "  ./holdfast node remove d")
final class NodeRemove extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node. It must not be a voter.")
    private String node;

    @Override
    public Integer call() {
        NodeRemoval removal = new NodeRemoval(data(), config(), node);
        return operate(change, context -> {
            NodeRemoval.Result result = removal.run(context, plan -> costs().warn(context.access(), plan));
            return done(
                    node + " is removed." + result.aside().map(path -> " Its folder was moved to " + path + ".").orElse(""),
                    Fields.of("node", node)
                            .and("accepted", true)
                            .and("answer", result.answer())
                            .and("aside", result.aside().map(Path::toString).orElse(null)));
        });
    }
}
