package dev.holdfast.operations.local;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.takeover.TakeoverNotice;
import dev.holdfast.view.Failure;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The node that the unit of the package runs on this machine: its folder says which cluster it belongs to. */
public final class NodeHere {

    public static final Path FOLDERS = Path.of("/var/lib/holdfast");

    private NodeHere() {}

    /** Empty if there is none, or more than one. */
    public static Optional<NodeConfig> find() {
        return in(FOLDERS);
    }

    /**
     * @throws Failure if a node of this machine knows that this cluster was taken over, and so has no log any more; or if the node is
     *     the new cluster of a takeover that was interrupted, which would look like a cluster without guests
     */
    public static void requireNotTakenOver(ClusterConfig cluster) {
        for (String node : cluster.nodes()) {
            try {
                NodeFolder folder = new ClusterFolder(FOLDERS).node(node);
                Optional<TakeoverNotice> own = cluster.isAlone() ? TakeoverNotice.unannounced(folder) : Optional.empty();
                TakeoverNotice.known(folder, cluster.clusterId()).or(() -> own).ifPresent(notice -> {
                    throw Failure.noAnswer(notice.whyDown(node));
                });
            } catch (IOException unreadable) {
                // The log's silence is reported instead.
            }
        }
    }

    public static Optional<NodeConfig> in(Path folders) {
        NodeConfig only = null;
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(
                folders, node -> Files.isReadable(node.resolve("node.yaml")))) {
            for (Path node : nodes) {
                if (only != null) {
                    return Optional.empty();
                }
                only = ConfigFile.readNode(node.resolve("node.yaml"));
            }
        } catch (IOException | InvalidConfig none) {
            return Optional.empty();
        }
        return Optional.ofNullable(only).filter(node -> node.cluster().reach() instanceof Addresses);
    }
}
