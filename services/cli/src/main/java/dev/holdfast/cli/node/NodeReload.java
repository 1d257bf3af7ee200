package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.setup.local.LocalAccess;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.ProcessReload;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restarts the process of a node under its guests. */
@Command(
        name = "reload",
        description = {
            "Restart a node's process with the installed code, while its guests run on.",
            "Run it on the node's host, or use 'systemctl reload holdfast@NODE'. It returns when the node is back and in sync. "
                    + "It is refused if guests would end, or the log would stand still. The guard keeps its old code.",
        },
        footer = {
            "  ./holdfast node reload a",
            "  ./holdfast node reload /var/lib/holdfast/a",
        })
final class NodeReload extends Verb {
    @Parameters(paramLabel = "NODE|FOLDER/NODE", description = "Name of the node, or its folder.")
    private String node;

    @Option(
            names = "--force",
            description = "Do it even if the log stands still meanwhile, or a live migration breaks off.")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "How long to wait until the node is back. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    @Override
    public Integer call() {
        NodeFolder folder =
                node.contains("/") ? new NodeFolder(Path.of(node)) : nodesHere().node(knownNode(node));
        NodeConfig config = configIn(folder);
        Supplier<ClusterAccess> log = config.cluster().reach() instanceof Net
                ? () -> LocalAccess.to(LocalCluster.open(folder.root().getParent()))
                : () -> ClusterAccess.asNode(config, folder);
        ProcessReload.Reloaded reloaded =
                new ProcessReload(folder, config, log, screen()::progress).run(force, timeout);
        return done(
                "Reloaded %s in %s. It runs Holdfast %s. Guests that ran on: %d."
                        .formatted(config.node(), Span.of(reloaded.took()), reloaded.version(), reloaded.guests()),
                Fields.of("node", config.node())
                        .and("reloaded", true)
                        .and("version", reloaded.version())
                        .and("guests", reloaded.guests()));
    }

    private static NodeConfig configIn(NodeFolder folder) {
        if (!Files.exists(folder.nodeYaml())) {
            throw Failure.badInput("no node in " + folder.root() + ". Run the command on the node's host");
        }
        try {
            return ConfigFile.readNode(folder.nodeYaml());
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }
}
