package dev.holdfast.operations.restore;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.drill.IfStopped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new folder with mode 700 that is deleted when it is closed, and after Ctrl-C. */
public final class ScratchFolder implements AutoCloseable {

    private final Path folder;
    private final IfStopped atExit;

    public ScratchFolder(Path parent) throws IOException {
        this.folder = Files.createTempDirectory(parent, ".holdfast-incomplete-");
        this.atExit = new IfStopped(this::delete);
    }

    public Path folder() {
        return folder;
    }

    @Override
    public void close() {
        delete();
        atExit.close();
    }

    private synchronized void delete() {
        try {
            if (Files.exists(folder)) {
                FileTree.delete(folder);
            }
        } catch (IOException left) {
            throw new UncheckedIOException(folder + " cannot be deleted", left);
        }
    }
}
