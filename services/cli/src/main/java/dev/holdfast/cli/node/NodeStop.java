package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.OperatorCommand.ShutdownNode;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.operations.node.Drain;
import dev.holdfast.setup.local.ForegroundNode;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stops a node in an orderly way. */
@Command(
        name = "stop",
        description = {
            "Move the guests off a node, then stop it.",
            "By default the guests move without data loss; see --policy. If guests still need the node or its vote, or the log does not "
                    + "answer, the command fails and the node keeps running. --no-drain stops it anyway.",
            "To stop a node that has its own host, run the command there and give the node's folder. "
                    + "Its service manager sees a clean exit.",
        },
        footer = {
            "  ./holdfast node stop a",
            "  ./holdfast node stop /var/lib/holdfast/a --policy freeze",
        })
final class NodeStop extends ChangingVerb {

    @Parameters(paramLabel = "NODE|FOLDER/NODE", description = "Name of the node, or its folder if you are on its host.")
    private String node;

    @Option(
            names = "--no-drain",
            description = "Do not move its guests first. They stop with it and fail over, which can lose their newest data.")
    private boolean noDrain;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            defaultValue = "migrate",
            description = "What happens to its guests. migrate: move them, and wait if no node can take one. "
                    + "failover: move them; a guest that no node can take stops and is recovered elsewhere. "
                    + "freeze: stop them, and start them on this node when it is back. "
                    + "conditional: freeze with --reboot, failover without. "
                    + "Default: ${DEFAULT-VALUE}")
    private ShutdownPolicy policy;

    @Option(names = "--reboot", description = "The node will restart at once. Used by --policy conditional.")
    private boolean reboot;

    @Option(
            names = "--drain-timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "How long its guests may take to move, in addition to their stopGrace. Default: ${DEFAULT-VALUE}")
    private Duration drainTimeout;

    @Option(
            names = "--stop-timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long its processes may take to end. Default: ${DEFAULT-VALUE}")
    private Duration stopTimeout;

    @Override
    public Integer call() {
        NodeFolder folder = new NodeFolder(Path.of(node));
        return Files.exists(folder.nodeYaml()) ? stopOnItsMachine(folder) : stopOnThisHost();
    }

    private int stopOnItsMachine(NodeFolder folder) {
        ForegroundNode here = ForegroundNode.open(folder, List.of());
        String name = here.config().node();
        if (!here.isOn()) {
            return offAlready(name);
        }
        prepare(() -> ClusterAccess.asNode(here.config(), folder), name);
        screen().progress("stopping " + name + " ...");
        here.stop(stopTimeout);
        return stopped(name);
    }

    private int stopOnThisHost() {
        LocalCluster cluster = cluster();
        LocalNode victim = cluster.node(node);
        if (victim.processes().isEmpty()) {
            return offAlready(node);
        }
        prepare(() -> LocalAccess.to(cluster), node);
        screen().progress("stopping " + node + " ...");
        cluster.stopNode(node, stopTimeout);
        return stopped(node);
    }

    /** Fails while guests still need the node: it is not stopped then. */
    private void prepare(Supplier<ClusterAccess> way, String name) {
        if (noDrain) {
            costs().warn(way, Plan.stopWithGuests(List.of(name)));
            return;
        }
        ShutdownNode request = new ShutdownNode(name, policy, reboot);
        try (ClusterAccess access = way.get()) {
            costs().require(access, Plan.stop(request), "--no-drain", change.timeout());
            new Drain(change.operator(access), screen()::progress).run(request, drainTimeout);
            costs().requireStill(access, Plan.stop(request), "--no-drain", change.timeout());
        }
    }

    private int offAlready(String name) {
        return done(name + ": already off.", Fields.of("node", name).and("stopped", false));
    }

    private int stopped(String name) {
        return done("Stopped: " + name + ".", Fields.of("node", name).and("stopped", true));
    }
}
