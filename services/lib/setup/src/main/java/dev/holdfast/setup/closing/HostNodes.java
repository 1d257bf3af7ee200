package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.security.NodeSecrets;
import dev.holdfast.setup.bringup.BringUp;
import dev.holdfast.setup.join.FileBundle;
import dev.holdfast.setup.join.LocalMachine;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The nodes of a cluster of one host. */
public record HostNodes(LocalCluster cluster, Consumer<String> progress) implements Nodes {

    @Override
    public void gather() {
        cluster.nodes().forEach(HostNodes::config);
    }

    @Override
    public List<String> runningOpen() {
        return open().stream().filter(LocalNode::isOn).map(LocalNode::name).toList();
    }

    @Override
    public void equip(ClusterConfig secured) throws IOException {
        for (LocalNode node : open()) {
            NodeSecrets secrets = node.folder().secrets();
            FileBundle.delete(secrets.folder());
            cluster.folder().secrets().equip(secrets, secured, node.name());
            FileBundle.sync(secrets.folder());
        }
    }

    /** {@link #await} starts them. */
    @Override
    public void restart(ClusterConfig secured) throws IOException {
        cluster.stop(LocalMachine.LONGEST_STOP);
        for (LocalNode node : open()) {
            ConfigFile.write(node.folder().nodeYaml(), config(node).in(secured));
        }
    }

    @Override
    public void await(ClusterConfig secured, Duration within) {
        new BringUp(cluster, progress).run(within);
    }

    private List<LocalNode> open() {
        return cluster.nodes().stream().filter(node -> !config(node).cluster().secure()).toList();
    }

    private static NodeConfig config(LocalNode node) {
        try {
            return ConfigFile.readNode(node.folder().nodeYaml());
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }
}
