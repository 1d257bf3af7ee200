package dev.holdfast.setup.join;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.file.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Moves a stopped node into another cluster. It keeps its volumes, floors, incarnation and local settings. The old log and the old keys go
 * to {@code NODE/before-takeover/CLUSTER_ID}, and nothing is deleted.
 */
@NullMarked
public record NodeRenewal(ClusterFolder folder, NodeConfig old) {

    /** Below the node's folder: all that speaks of the old log, by its offsets, its decisions or its keys. */
    private static final List<String> OF_THE_OLD_CLUSTER = List.of(
            "kafka",
            "streams",
            "security",
            "addresses.applied",
            "machine/beats",
            "machine/state",
            "machine/join-quorum",
            "machine/join-anew",
            "machine/newest-disk",
            "machine/replica-floors/.dropped",
            "run/guard.heard",
            "run/last-host-order");

    private NodeFolder node() {
        return folder.node(old.node());
    }

    public Path archive() {
        return node().root().resolve("before-takeover").resolve(old.cluster().clusterId());
    }

    /**
     * Takes the log, the keys and the configuration out of the staged folder. After a power cut it can run again with the same one.
     * node.yaml comes last: until then the node belongs to the old cluster.
     */
    public void install(ClusterFolder staged) throws IOException {
        Path archived = staged.root().resolve("archived");
        if (Files.notExists(archived)) {
            archiveOldFiles();
            Durable.replace(archived, new byte[0]);
        }
        NodeFolder made = staged.node(old.node());
        moveIfThere(made.kafka(), node().kafka());
        moveIfThere(made.secrets().folder(), node().secrets().folder());
        moveIfThere(staged.secrets().folder(), folder.secrets().folder());
        ClusterConfig next = ConfigFile.readNode(made.nodeYaml()).cluster();
        ConfigFile.write(folder.clusterYaml(), next);
        ConfigFile.write(node().nodeYaml(), old.in(next));
    }

    private void archiveOldFiles() throws IOException {
        Durable.createDirectory(archive().getParent());
        Durable.createDirectory(archive());
        Durable.replace(archive().resolve("node.yaml"), Files.readAllBytes(node().nodeYaml()));
        for (String path : OF_THE_OLD_CLUSTER) {
            moveIfThere(node().root().resolve(path), freePlace(path.replace('/', '-')));
        }
        moveIfThere(folder.secrets().folder(), freePlace("cluster-security"));
    }

    /** An earlier attempt with other staged files may have used the name. */
    private Path freePlace(String name) {
        Path place = archive().resolve(name);
        for (int number = 2; Files.exists(place); number++) {
            place = archive().resolve(name + "-" + number);
        }
        return place;
    }

    private static void moveIfThere(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Durable.rename(from, to);
        }
    }
}
