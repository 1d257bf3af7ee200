package dev.holdfast.storage.mirror;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The empty folder of a write log that is to begin. The process that writes it needs no volume driver.
 *
 * @param mirrors the folder of all write logs of the node
 * @param isPool whether that is a dataset of ZFS
 */
@NullMarked
public record WriteLogPlace(String folder, String mirrors, boolean isPool) implements Serializable {
    public WriteLog open() throws IOException {
        return new WriteLog(Path.of(folder), new LogRoom(Path.of(mirrors), isPool));
    }
}
