package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.node.init.ClusterInit;
import dev.holdfast.node.init.ExistingData;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The folder of a machine that takes another one's place. What the one before held on this host is moved aside. */
public final class Replacing {

    private final ClusterFolder folder;
    private final ClusterConfig config;
    private final String node;

    public Replacing(Path data, ClusterConfig config, String node) {
        this.folder = new ClusterFolder(data);
        this.config = config;
        this.node = node;
    }

    /**
     * Whether there is room for it; asked before anything is changed.
     *
     * @throws Failure if the node runs here, or the folder of a cluster of machines holds something of it
     */
    public void check() {
        Path present = folder.node(node).root();
        if (config.reach() instanceof Net) {
            if (!LocalCluster.open(folder.root()).node(node).processes().isEmpty()) {
                throw Failure.failed(node + " has running processes on this host: it is not lost");
            }
        } else if (Files.exists(present)) {
            throw Failure.badInput(present + " already exists. Move it away: the new host's folder needs this path");
        }
    }

    /**
     * Makes it.
     *
     * @return where the folder of the machine before is now; empty if it was not here
     * @throws Failure if it cannot be made
     */
    public Optional<Path> make(MachineIdentity identity) {
        NodeFolder present = folder.node(node);
        try (ClusterLock _ = ClusterLock.ofFolder(folder.root())) {
            NodeConfig made = Files.exists(present.nodeYaml())
                    ? new NodeConfig(config, node, ConfigFile.readNode(present.nodeYaml()).replication())
                    : new NodeConfig(config, node);
            Optional<Path> aside = Files.exists(present.root()) ? Optional.of(Aside.of(folder, node, "replaced")) : Optional.empty();
            if (aside.isPresent()) {
                Files.move(present.root(), aside.get());
            }
            new ClusterInit(folder).createReplacement(made, identity);
            ClusterConfig filed = ConfigFile.readCluster(folder.clusterYaml());
            if (!filed.guestless().equals(config.guestless())) {
                ConfigFile.write(folder.clusterYaml(), filed.withGuestless(config.guestless()));
            }
            return aside;
        } catch (ExistingData | InvalidConfig refused) {
            throw Failure.failed(refused.getMessage());
        } catch (IOException | UncheckedIOException failed) {
            throw Failure.failed("the folder of the new host cannot be created: " + failed.getMessage()
                    + ". Fix that, then run 'node replace' again", failed);
        }
    }
}
