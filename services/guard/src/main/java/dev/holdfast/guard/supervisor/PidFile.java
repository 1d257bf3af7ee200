package dev.holdfast.guard.supervisor;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** run/NAME.pid with {@code pid starttime}, so that whoever kills by it can never hit another process. */
public final class PidFile {

    /** The process that carries the writes of mirrored machines. It outlives the node's process, which starts it. */
    public static final String MIRROR = "mirror";

    private final Path file;

    /**
     * @param runFolder the node's run folder
     * @param name supervisor, guard, node or {@link #MIRROR}
     */
    public PidFile(Path runFolder, String name) {
        this.file = runFolder.resolve(name + ".pid");
    }

    /**
     * The recorded process; it need not be alive.
     *
     * @throws IllegalArgumentException if the file holds something else
     */
    public Optional<ProcessIdentity> read() throws IOException {
        return Files.exists(file) ? Optional.of(ProcessIdentity.parse(Files.readString(file))) : Optional.empty();
    }

    /** Empty also if the file cannot be read. */
    public Optional<ProcessIdentity> alive() {
        try {
            return read().filter(ProcessIdentity::isAlive);
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    public void write(ProcessIdentity process) throws IOException {
        AtomicFile.replaceUnsynced(file, process + "\n");
    }

    void remove() throws IOException {
        Files.deleteIfExists(file);
    }
}
