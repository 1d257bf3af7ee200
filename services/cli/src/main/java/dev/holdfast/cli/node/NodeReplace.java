package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.setup.node.GuestsWish;
import dev.holdfast.setup.node.NodeReplacement;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has another machine take the place of one that is lost. */
@Command(
        name = "replace",
        description = {
            "Replace the lost host of a node with a new one.",
            "The node must be fenced. The cluster forgets its replicas and refuses the old host permanently. "
                    + "The command creates a folder for the new host. That host must receive a replica before it can run a guest "
                    + "that has data.",
            "Do not start the old host again. You can still copy data from its disk by hand.",
        },
        footer = "  ./holdfast node replace b")
final class NodeReplace extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node whose host is lost.")
    private String node;

    @Option(names = "--no-guests", description = "The new host only votes. Default: as the host before it")
    private boolean noGuests;

    @Option(names = "--with-guests", description = "The new host takes guests, also if the one before it only voted.")
    private boolean withGuests;

    /** 'invite' gives it after it has measured the machine. */
    @Option(names = "--may-lead", hidden = true, description = "The new host, which only votes, is fast enough to lead.")
    private boolean mayLead;

    @Override
    public Integer call() {
        NodeReplacement replacement = new NodeReplacement(data(), config(), knownNode(node), GuestsWish.of(noGuests, withGuests), mayLead);
        return operate(administratorAccess(), change, context -> {
            NodeReplacement.Result result = replacement.run(context, plan -> costs().warn(context.access(), plan));
            return done(
                    result.aside().map(path -> "The old host's folder was moved to " + path + ".\n").orElse("")
                            + "Next: " + result.next(),
                    Change.fields(result.answer())
                            .and("machine", result.machine())
                            .and("aside", result.aside().map(Path::toString).orElse(null))
                            .and("next", result.next()));
        });
    }
}
