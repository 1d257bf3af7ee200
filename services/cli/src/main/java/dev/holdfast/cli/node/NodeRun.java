package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Heap;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.setup.local.ForegroundNode;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A node's supervisor in the foreground. */
@Command(
        name = "run",
        description = {
            "Run a node in the foreground on its own host.",
            "Use this in a container or a systemd unit. SIGTERM stops the node and its guests; allow 60 s for that. "
                    + "Run 'node drain' first, or guests without a mirror lose what is not replicated. "
                    + "'./holdfast init' creates the node's folder. It must be on a local disk and on no other host.",
            "With --service, each part of the node runs in its own process or container and can be restarted alone. "
                    + "Start 'guard' first: it is the parent of all guests. Then start broker, heartbeat, recovery, replication and "
                    + "quorum. All parts must see each other's processes and share the node's folder, its address and the folder for "
                    + "temporary files.",
        },
        footer = {
            "  ./holdfast node run /var/lib/holdfast/a",
            "  ./holdfast node run /var/lib/holdfast/a --service guard",
        })
final class NodeRun extends Verb {

    private static final String GUARD = "guard";

    @Parameters(paramLabel = "FOLDER/NODE", description = "The folder of the node, which holds its node.yaml.")
    private Path folder;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Maximum heap of the node, for example 512m. Default: 256m")
    private String heap;

    @Option(names = "--service", paramLabel = "NAME", split = ",", description = {
            "Run only this part of the node: guard, broker, heartbeat, recovery, replication or quorum. Default: all of them"})
    private List<String> services = List.of();

    @Option(names = "--watchdog", paramLabel = "DEVICE", description = {
            "Feed this watchdog device, for example /dev/watchdog1. It resets the host if guests cannot be stopped in time. "
                    + "Default: 'watchdog' in node.yaml, or none"})
    private Path watchdog;

    @Override
    public Integer call() {
        ForegroundNode node = ForegroundNode.open(new NodeFolder(folder), Heap.options(heap));
        boolean guardAlone = services.equals(List.of(GUARD));
        if (services.isEmpty() || guardAlone) {
            node.run(System.out, guardAlone, watchdog);
        } else if (watchdog != null) {
            throw Failure.badInput("--watchdog " + watchdog + ": only the guard feeds the device. Give it with '--service guard'");
        } else {
            node.serve(services, System.out);
        }
        return ExitCode.OK;
    }
}
