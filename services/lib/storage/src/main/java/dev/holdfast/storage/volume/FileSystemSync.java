package dev.holdfast.storage.volume;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.nio.file.Path;

/** Brings to the disk whatever was written to a file system: one call for many files, see syncfs(2). */
public final class FileSystemSync {

    private FileSystemSync() {}

    public static void of(Path path) throws IOException {
        Command.Result sync = Command.of("sync", "-f", path.toString()).withErrors().unlimited().run();
        if (!sync.succeeded()) {
            throw new IOException("'sync -f " + path + "' ended with " + sync.status() + ": the data may not be on the disk. "
                    + sync.output().strip());
        }
    }
}
