package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.OperatorCommand.ShutdownNode;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.node.Drain;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.Plan;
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

/** Moves a node's guests away before it is stopped, wherever it runs. */
@Command(
        name = "drain",
        description = {
            "Move the guests off a node before it is stopped.",
            "Waits until no guest needs the node. Does not stop the node: you or systemd do that. "
                    + "The node accepts no guests until it restarts. 'node stop' drains and stops a node in one step.",
        },
        footer = "  ./holdfast node drain a")
final class NodeDrain extends ChangingVerb {

    @Parameters(paramLabel = "NODE|FOLDER/NODE", description = "Name of the node, or its folder if you are on its host.")
    private String node;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            defaultValue = "migrate",
            description = "What happens to its guests, as for 'node stop'. Default: ${DEFAULT-VALUE}")
    private ShutdownPolicy policy;

    @Option(names = "--reboot", description = "The node will restart at once. Used by --policy conditional.")
    private boolean reboot;

    @Option(
            names = "--drain-timeout",
            paramLabel = "DURATION",
            defaultValue = "2m",
            description = "How long its guests may take to move, in addition to their stopGrace. Default: ${DEFAULT-VALUE}")
    private Duration drainTimeout;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        NodeFolder folder = new NodeFolder(Path.of(node));
        if (node.contains("/") && !Files.exists(folder.nodeYaml())) {
            throw Failure.badInput("no node in " + folder.root() + ": name the folder that holds its node.yaml");
        }
        return Files.exists(folder.nodeYaml()) ? ofFolder(folder) : drain(access(), ClusterFile.requireNode(config(), node));
    }

    private int ofFolder(NodeFolder folder) {
        try {
            NodeConfig config = ConfigFile.readNode(folder.nodeYaml());
            // systemd runs ExecStop also after the node has ended, and then sets these (systemd.exec(5)). The log may be gone with it.
            if ("success".equals(System.getenv("SERVICE_RESULT")) && System.getenv("EXIT_CODE") != null) {
                return done(config.node() + " has already stopped.", Fields.of("node", config.node()).and("drained", false));
            }
            return drain(ClusterAccess.asNode(config, folder), config.node());
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }

    private int drain(ClusterAccess made, String name) {
        ShutdownNode request = new ShutdownNode(name, policy, reboot);
        try (ClusterAccess access = made) {
            costs().require(access, Plan.of(request), force, change);
            new Drain(change.operator(access), screen()::progress).run(request, drainTimeout);
        }
        List<String> ending = policy.resolved(reboot) == ShutdownPolicy.FREEZE ? List.of() : Cost.names(costs().found().ends());
        boolean isNeeded = !ending.isEmpty() && (policy == ShutdownPolicy.MIGRATE || costs().found().losesQuorum());
        return done(
                name + (isNeeded ? " is drained, but its stop would end " + Cost.some(ending) + "." : " may be stopped."),
                Fields.of("node", name).and("drained", true));
    }
}
