package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cluster.config.NodeFolder;
import java.nio.file.Path;
import java.util.List;

/** The file that names a target. */
public final class TargetFile {

    private TargetFile() {}

    /** Reads a file as a person wrote it. */
    public static Target read(Path file) throws BackupException {
        throw new UnsupportedOperationException();
    }

    /** The target of that name, as it is installed on the node. */
    public static Target ofNode(NodeFolder node, String name) throws BackupException {
        throw new UnsupportedOperationException();
    }

    /** Names of the targets that are installed on the node. */
    public static List<String> namesOn(NodeFolder node) {
        throw new UnsupportedOperationException();
    }
}
