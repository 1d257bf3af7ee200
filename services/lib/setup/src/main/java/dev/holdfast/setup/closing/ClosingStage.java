package dev.holdfast.setup.closing;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** How far closing has come. It is kept in the cluster's folder, so that a command that was interrupted can be repeated. */
public enum ClosingStage {
    /** Not begun, or complete. */
    NONE,
    /** The authority may be half made. No node has keys from it. */
    BEGUN,
    /** Some nodes may have keys, and may use them. */
    AUTHORITY_MADE,
    /** All nodes use their keys. */
    RESTARTED;

    public static ClosingStage of(ClusterFolder folder) {
        Path file = file(folder);
        try {
            return Files.exists(file) ? valueOf(Files.readString(file).strip()) : NONE;
        } catch (IOException | IllegalArgumentException unusable) {
            throw Failure.failed(file + " must be readable and hold one of " + List.of(values()), unusable);
        }
    }

    void record(ClusterFolder folder) throws IOException {
        if (this == NONE) {
            Files.delete(file(folder));
        } else {
            AtomicFile.replace(file(folder), name() + "\n");
        }
    }

    private static Path file(ClusterFolder folder) {
        return folder.root().resolve("closing.stage");
    }
}
