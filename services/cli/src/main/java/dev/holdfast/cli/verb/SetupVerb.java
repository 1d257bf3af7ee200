package dev.holdfast.cli.verb;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.local.UnitFolder;
import dev.holdfast.setup.join.Lobby;
import dev.holdfast.setup.join.LocalNetwork;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** What the commands that print a code have in common. */
public abstract class SetupVerb extends Verb {

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "IPv4 address or host name at which other hosts reach this one. "
                    + "Default: the address of its node, or of the interface with the default route")
    private String address;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long to wait for the nodes to start. Default: ${DEFAULT-VALUE}")
    private Duration timeout;

    protected final String address() {
        return address != null ? address : NodeHere.find().map(NodeConfig::address).orElseGet(LocalNetwork::defaultAddress);
    }

    protected final Lobby lobby() {
        return new Lobby(screen()::progress, (where, at, code) -> screen().result(
                "Run this on %s. The code is valid for one hour.%n    ./holdfast join %s %s".formatted(where, at, code),
                Fields.of("address", at).and("code", code)));
    }

    protected final Duration timeout() {
        return timeout;
    }

    /** The cluster's folder. On a node's machine its cluster.yaml is brought up to date first: only node.yaml follows the log. */
    protected final ClusterFolder currentFolder() {
        ClusterConfig config = config();
        if (isAnywhere()) {
            return clusterFolder();
        }
        try {
            ConfigFile.write(UnitFolder.FOLDER.clusterYaml(), config);
            return UnitFolder.FOLDER;
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot write " + UnitFolder.FOLDER.clusterYaml(), failed);
        }
    }
}
