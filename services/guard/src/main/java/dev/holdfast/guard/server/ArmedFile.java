package dev.holdfast.guard.server;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The newest incarnation that was ever armed here, on disk: a guard that died took its guests along, which is a
 * lapse, so the next guard must not arm for the same incarnation again.
 */
final class ArmedFile {

    private final Path file;
    private final String machine;

    ArmedFile(Path runFolder, String machine) {
        this.file = runFolder.resolve("guard.incarnation");
        this.machine = machine;
    }

    /** Null if none was armed on this machine; a file of another machine does not count. */
    Incarnation read() throws IOException {
        if (!Files.exists(file)) {
            return null;
        }
        String[] words = Files.readString(file).strip().split(" ", -1);
        if (words.length != 2) {
            throw new IOException(file + ": expected 'machine incarnation'; remove it if the node is new");
        }
        return words[0].equals(machine) ? Incarnation.parse(words[1]) : null;
    }

    /** On disk when it returns. */
    void write(Incarnation incarnation) {
        try {
            AtomicFile.replace(file, machine + " " + incarnation + "\n");
        } catch (IOException cannot) {
            throw new UncheckedIOException("the armed incarnation cannot be saved", cannot);
        }
    }
}
