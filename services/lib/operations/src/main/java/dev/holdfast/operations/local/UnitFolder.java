package dev.holdfast.operations.local;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.view.output.Wording;
import java.nio.file.Files;

/** The folder in which the package's unit looks for nodes. On a node's machine it is the cluster's folder too. */
public final class UnitFolder {

    public static final ClusterFolder FOLDER = new ClusterFolder(NodeHere.FOLDERS);

    private UnitFolder() {}

    /** Whether commands need it: it holds a cluster of machines, or the certificates of a node. */
    public static boolean isInUse() {
        return Files.isReadable(FOLDER.clusterYaml())
                ? ClusterFile.read(FOLDER.root()).reach() instanceof Addresses
                : NodeHere.find().filter(node -> node.cluster().secure()).isPresent();
    }

    /** What somebody who has found no cluster should know on a machine with the package; empty elsewhere. */
    static String hint() {
        if (!Wording.hasUnits()) {
            return "";
        }
        return Files.isReadable(FOLDER.root())
                ? ". For a cluster of hosts: './holdfast create NAME'"
                : ". If this host runs a node, repeat the command as root";
    }
}
