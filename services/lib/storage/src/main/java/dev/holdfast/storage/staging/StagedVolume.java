package dev.holdfast.storage.staging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/** What was brought to this node for one guest that has not started yet. */
public interface StagedVolume {

    /** It becomes the guest's live volume, and a way to that is open to all accounts of this machine. */
    Set<PosixFilePermission> OWN = PosixFilePermissions.fromString("rwx------");

    /** How far it is. */
    enum Stage { NOTHING, PARTIAL, WHOLE }

    /**
     * That of a guest.
     *
     * @param volumes folder of the node's volumes
     * @param dataset under which the node keeps its volumes; empty if they are directories
     */
    static StagedVolume of(Path volumes, Optional<String> dataset, String guest) {
        return dataset.<StagedVolume>map(root -> new StagedDataset(volumes, root, guest))
                .orElseGet(() -> new StagedFolder(volumes, guest));
    }

    /** Beside the volumes; no guest can have that name. */
    static Path place(Path volumes) {
        return volumes.resolve(".import");
    }

    Stage stage() throws IOException;

    /** The folder to write to, made if needed, with whatever an earlier attempt left in it. */
    Path open() throws IOException;

    /** The same for disks of a machine. */
    default Path openForDisks() throws IOException {
        return open();
    }

    /** All that was written is whole, and on the disk: the guest may start with it. */
    void complete() throws IOException;

    /**
     * Fills it with another guest's snapshot on this node, which retention must keep meanwhile. The caller completes it.
     *
     * @param done hears how many bytes are written
     */
    void copyFrom(String guest, String snapshot, LongConsumer done) throws IOException;

    /** Deletes it, whole or not. */
    void discard() throws IOException;

    /**
     * Makes it the guest's live volume, which has to be there and empty. The caller has the driver make the volume ready again.
     *
     * @return false if nothing whole is here
     */
    boolean takeOver(Path live) throws IOException;

    /** Notes that the live volume was made for a new guest: whatever gets into it before the first start is its own. */
    void markNew(Path live) throws IOException;

    /** Whether the live volume was made, or taken over, for a new guest that has not run from it. */
    boolean isNew(Path live) throws IOException;

    /** The guest runs from it. */
    void started() throws IOException;

    /** Whether nothing is in a folder, or it is not there. */
    static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return true;
        }
        try (var content = Files.list(folder)) {
            return content.findAny().isEmpty();
        }
    }
}
