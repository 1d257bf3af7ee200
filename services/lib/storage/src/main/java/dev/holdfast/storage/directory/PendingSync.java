package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.volume.FileSystemSync;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Files and folders that must reach the disk. Beyond some thousands, one sync of their file system is faster and needs no list. */
@NullMarked
final class PendingSync {
    private static final int MOST_BYTES = 4 << 20;
    private static final int BYTES_OF_A_PATH = 100;

    private final Path fileSystem;
    private final List<Path> paths = new ArrayList<>();
    private long bytes;

    /** @param fileSystem any folder on it */
    PendingSync(Path fileSystem) {
        this.fileSystem = fileSystem;
    }

    void add(Path path) {
        bytes += BYTES_OF_A_PATH + 2L * path.toString().length();
        if (isTooMany()) {
            paths.clear();
        } else {
            paths.add(path);
        }
    }

    private boolean isTooMany() {
        return bytes > MOST_BYTES;
    }

    void sync() throws IOException {
        if (isTooMany()) {
            FileSystemSync.of(fileSystem);
        } else {
            Durable.syncAll(paths);
        }
    }
}
