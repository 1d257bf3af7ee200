package dev.holdfast.node.metrics;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How full the disk of the log is.
 *
 * @param free bytes that the node may still write
 */
public record LogDiskRoom(long size, long free) {

    /** Of the broker's folder; empty if there is none, as on a node that is no voter. */
    public static Optional<LogDiskRoom> of(Path folder) {
        try {
            FileStore disk = Files.getFileStore(folder);
            return Optional.of(new LogDiskRoom(disk.getTotalSpace(), disk.getUsableSpace()));
        } catch (IOException notThere) {
            return Optional.empty();
        }
    }
}
