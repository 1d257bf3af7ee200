package dev.holdfast.operations.local;

import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.util.Optional;

/** Whether the folder of a node on this host can be read at all. */
public final class FolderTrouble {

    private FolderTrouble() {}

    /** Why it cannot, as a sentence without its subject; empty if it can. */
    public static Optional<String> of(NodeFolder folder) {
        try {
            MachineIdentity.read(folder.identity());
            return Optional.empty();
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.of("its folder cannot be read: " + Reason.of(unreadable));
        }
    }
}
