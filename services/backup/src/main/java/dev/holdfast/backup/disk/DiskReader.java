package dev.holdfast.backup.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One file system in a disk image. A path is a list of names from its root; no link is followed. */
public interface DiskReader {

    /** What is in that folder, or that one name. */
    List<DiskEntry> list(List<String> path) throws IOException, InterruptedException;

    /** Writes one regular file. What is written is not whole unless this returns. */
    void copy(List<String> path, Path to) throws IOException, InterruptedException;

    /** What a person should know before trusting what is read. */
    default List<String> warnings() throws IOException {
        return List.of();
    }
}
