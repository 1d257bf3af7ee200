package dev.holdfast.operations.imports;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.ConfigFile;
import dev.holdfast.cluster.config.InvalidConfig;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.operations.local.ClusterFile;
import dev.holdfast.operations.local.DiskUsage;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The node that is to have the data. Its storage is written to, so it has to be of this host.
 *
 * @param volumes folder of its volumes
 * @param dataset under which it keeps them; empty if they are directories
 */
public record TargetNode(String name, Path volumes, Optional<String> dataset) {

    /**
     * The node that a person means.
     *
     * @param data the folder of the cluster
     * @param named a name, a folder {@code FOLDER/NODE}, or null for the first node that is here
     * @throws Failure if there is none here of that name, or several could be meant
     */
    public static TargetNode find(Path data, String named) {
        if (named != null && named.contains("/")) {
            return ofFolder(Path.of(named));
        }
        if (ClusterFile.isIn(data) && ClusterFile.read(data).reach() instanceof Net) {
            ClusterConfig config = ClusterFile.read(data);
            String name = named == null ? config.nodesForGuests().getFirst() : ClusterFile.requireNode(config, named);
            return of(config, name, new ClusterFolder(data).node(name));
        }
        List<Path> here = nodesIn(data).filter(node -> named == null || node.getFileName().toString().equals(named)).toList();
        if (here.isEmpty() && !ClusterFile.isIn(data)) {
            // Says how to name one.
            ClusterFile.read(data);
        }
        if (here.size() != 1) {
            throw Failure.badInput((here.isEmpty() ? "no node" + (named == null ? "" : " " + named) + " of this host is in " + data
                    : "several nodes are in " + data) + ". Run this on the host that should get the data, and give the node's folder "
                            + "with --node FOLDER/NODE");
        }
        return ofFolder(here.getFirst());
    }

    /** Deletes what was brought for the guest to other nodes of this host, and would wait there for ever. */
    public void forgetElsewhere(Path data, String guest) {
        if (!ClusterFile.isIn(data) || !(ClusterFile.read(data).reach() instanceof Net)) {
            return;
        }
        for (String other : ClusterFile.read(data).nodesForGuests()) {
            if (!other.equals(name)) {
                try {
                    find(data, other).staged(guest).discard();
                } catch (IOException left) {
                    throw Failure.failed("%s runs, but its data at node %s cannot be deleted: %s"
                            .formatted(guest, other, Reason.of(left)));
                }
            }
        }
    }

    private static Stream<Path> nodesIn(Path data) {
        try (Stream<Path> found = Files.list(data)) {
            return found.filter(folder -> Files.exists(new NodeFolder(folder).nodeYaml())).toList().stream();
        } catch (IOException none) {
            return Stream.empty();
        }
    }

    private static TargetNode ofFolder(Path path) {
        NodeFolder folder = new NodeFolder(path);
        if (!Files.exists(folder.nodeYaml())) {
            throw Failure.badInput("no node in " + folder.root() + ": name the folder that holds its node.yaml");
        }
        try {
            NodeConfig config = ConfigFile.readNode(folder.nodeYaml());
            return of(config.cluster(), config.node(), folder);
        } catch (InvalidConfig unusable) {
            throw Failure.badInput(unusable.getMessage());
        }
    }

    private static TargetNode of(ClusterConfig config, String name, NodeFolder folder) {
        if (config.isGuestless(name)) {
            throw Failure.badInput("node " + name + " is a voter without guests, and takes no data. Do this on one of "
                    + String.join(", ", config.nodesForGuests()));
        }
        return new TargetNode(name, folder.volumes(), config.datasetOf(name));
    }

    public StagedVolume staged(String guest) {
        return StagedVolume.of(volumes, dataset, guest);
    }

    /** Bytes of the guest's data that were imported or left here, as far as that is measured quickly. */
    public long dataOf(String guest) {
        return Stream.of(StagedVolume.place(volumes).resolve(guest), live(guest))
                .filter(Files::isDirectory)
                .findFirst()
                .map(folder -> DiskUsage.of(folder, 0).get(folder))
                .orElse(0L);
    }

    /** Where the guest's data is once it has started. */
    public Path live(String guest) {
        return volumes.resolve(guest).resolve("live");
    }
}
