package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.node.AddressChange;
import dev.holdfast.operations.node.MachineAddress;
import dev.holdfast.setup.local.AddressFiles;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives a node another address. */
@Command(
        name = "address",
        description = {
            "Move a node to another address.",
            "First add the new address to its host. Keep the old one until all nodes have moved. "
                    + "The node's guests move away, and it restarts on the new address. The command returns when the node is in sync.",
        },
        footer = {
            "  ./holdfast node address b 10.1.0.12",
            "  ./holdfast node address b 10.1.0.12 --local   change only the files on this host",
        })
final class NodeAddress extends ChangingVerb {

    @Parameters(index = "0", paramLabel = "NODE", description = "The node.")
    private String node;

    @Parameters(index = "1", paramLabel = "ADDRESS", description = "Its new IPv4 address. A host name is resolved once, on this host.")
    private String given;

    @Option(names = "--local", description = "Change only the files on this host. Use this if it cannot reach the log.")
    private boolean local;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long to wait for each step: guests moved, node in sync. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        ClusterConfig config = config();
        knownNode(node);
        if (config.reach() instanceof Net) {
            throw Failure.badInput("all nodes of this cluster are on this host, so their addresses cannot be changed");
        }
        String address = MachineAddress.of(node, given, config);
        AddressFiles files = new AddressFiles(ClusterFile.isIn(data()) ? data() : NodeHere.FOLDERS, config.clusterId());
        Fields fields = Fields.of("node", node).and("address", address);
        if (local) {
            List<String> written = Stream.concat(files.setInCluster(node, address).stream(), files.setInNodes(node, address).stream())
                    .map(Path::toString).toList();
            return done(node + " is at " + address + " in " + String.join(", ", written)
                    + ". If a node runs on this host, restart it.", fields.and("files", written));
        }
        return operate(change, context -> {
            AddressChange move = new AddressChange(context, node, address);
            move.file(wait, plan -> costs().require(context.access(), plan, force, change));
            files.setInCluster(node, address);
            move.awaitArrival(wait);
            return done(node + " is at " + address + " and in sync.", fields.and("accepted", true));
        });
    }
}
