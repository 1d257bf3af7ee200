package dev.holdfast.cli.node;

import dev.holdfast.cli.local.ForegroundNode;
import dev.holdfast.cli.verb.Heap;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.view.ExitCode;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A node's supervisor in the foreground. */
@Command(
        name = "run",
        description = "Run one node of a cluster of machines until SIGTERM, which stops it in an orderly way.",
        footer = {
            "For a container or a systemd unit on the node's machine. The folder is one of those that './holdfast init'",
            "made; it must be on a local disk and on no other machine. Allow it 60 s to stop.",
            "",
            "With --service the parts of a node run in processes, or containers, of their own, which may be restarted one by",
            "one: first 'guard', the parent of all guests, then each of broker, heartbeat, recovery, replication and quorum.",
            "They see each other's processes and share the node's folder, its address and the folder for temporary files.",
        })
final class NodeRun extends Verb {

    private static final String GUARD = "guard";

    @Parameters(paramLabel = "FOLDER/NODE", description = "The folder of the node, which holds its node.yaml.")
    private Path folder;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Largest heap of the node, for example 512m. Default: 256m")
    private String heap;

    @Option(names = "--service", paramLabel = "NAME", split = ",", description = {
            "Run only this part of the node: guard, broker, heartbeat, recovery, replication or quorum. Default: all of them"})
    private List<String> services = List.of();

    @Override
    public Integer call() {
        ForegroundNode node = ForegroundNode.open(new NodeFolder(folder), Heap.options(heap));
        boolean guardAlone = services.equals(List.of(GUARD));
        if (services.isEmpty() || guardAlone) {
            node.run(System.out, guardAlone);
        } else {
            node.serve(services, System.out);
        }
        return ExitCode.OK;
    }
}
