package dev.holdfast.storage.staging;

import java.io.IOException;
import java.nio.file.Path;

/** Brings to the disk whatever was written to a file system: one call for many files, see syncfs(2). */
final class FileSystemSync {

    private FileSystemSync() {}

    static void of(Path path) throws IOException {
        Process sync = new ProcessBuilder("sync", "-f", path.toString()).inheritIO().start();
        try {
            int status = sync.waitFor();
            if (status != 0) {
                throw new IOException("'sync -f " + path + "' ended with " + status + ": the data may not be on the disk");
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + path + " was synced to disk", ending);
        }
    }
}
