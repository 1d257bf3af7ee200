package dev.holdfast.cli.node;

import dev.holdfast.cli.local.ForegroundNode;
import dev.holdfast.cli.local.LocalAccess;
import dev.holdfast.cli.local.LocalCluster;
import dev.holdfast.cli.local.LocalNode;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.OperatorCommand.ShutdownNode;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stops a node in an orderly way. */
@Command(
        name = "stop",
        description = {
            "Stop a node in an orderly way: its guests move to other nodes first, without loss, or as --policy says.",
            "While guests still need it, or the log cannot tell, it goes on and the command fails; --no-drain stops it "
                    + "all the same."
        },
        footer = "A node on a machine of its own is stopped there, by its folder. What runs it as a service takes that for an "
                + "orderly end.")
final class NodeStop extends Verb {

    @Parameters(paramLabel = "NODE|FOLDER/NODE", description = "Its name; or its folder, on its own machine.")
    private String node;

    @Option(
            names = "--no-drain",
            description = "Do not move its guests first: they end with it, and start elsewhere if the log allows.")
    private boolean noDrain;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            defaultValue = "migrate",
            description = "What becomes of its guests. migrate: they move, and it waits for those that no node can take. "
                    + "failover: those that no node can take stop, and are recovered elsewhere. freeze: all stop, and "
                    + "start there again when it is back. conditional: freeze with --reboot, failover without. "
                    + "Default: ${DEFAULT-VALUE}")
    private ShutdownPolicy policy;

    @Option(names = "--reboot", description = "It comes back at once; for --policy conditional.")
    private boolean reboot;

    @Option(
            names = "--drain-timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            converter = DurationOption.class,
            description = "How long its guests may take to move, beside their stopGrace. Default: ${DEFAULT-VALUE}")
    private Duration drainTimeout;

    @Option(
            names = "--stop-timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            converter = DurationOption.class,
            description = "How long its processes may take to end. Default: ${DEFAULT-VALUE}")
    private Duration stopTimeout;

    @Mixin
    private Change change;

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
        if (!noDrain) {
            drain(ClusterAccess.asNode(here.config(), folder), name);
        }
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
        if (!noDrain) {
            drain(LocalAccess.to(cluster), node);
        }
        screen().progress("stopping " + node + " ...");
        cluster.stopNode(node, stopTimeout);
        return stopped(node);
    }

    /** Fails while guests still need the node: it is not stopped then. */
    private void drain(ClusterAccess way, String name) {
        try (ClusterAccess access = way) {
            new Drain(access, change.operator(access), screen()::progress)
                    .run(new ShutdownNode(name, policy, reboot), drainTimeout);
        }
    }

    private int offAlready(String name) {
        screen().result(name + ": off already.", Fields.of("node", name).and("stopped", false));
        return ExitCode.OK;
    }

    private int stopped(String name) {
        screen().result("Stopped: " + name + ".", Fields.of("node", name).and("stopped", true));
        return ExitCode.OK;
    }
}
