package dev.holdfast.heartbeat;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where a node files which beats it knows, so that it is noticed if its disk, or that of another node, goes back. */
public final class BeatsFile {

    private static final Logger LOG = LoggerFactory.getLogger(BeatsFile.class);

    private final Path file;

    /** @param machineFolder the node's folder {@code machine} */
    public BeatsFile(Path machineFolder) {
        this.file = machineFolder.resolve("beats");
    }

    /**
     * Nothing is known from a damaged one, as after a loss of power on a disk that does not keep what it was told to write.
     *
     * @throws IOException if it cannot be read
     */
    public KnownBeats read() throws IOException {
        try {
            return KnownBeats.parse(Files.readString(file));
        } catch (NoSuchFileException none) {
            return KnownBeats.NONE;
        } catch (IllegalArgumentException damaged) {
            LOG.warn("{} is damaged and will be rewritten: {}", file, damaged.getMessage());
            return KnownBeats.NONE;
        }
    }

    /** Nothing is known then, which contradicts nobody; it also works where there is no room to write. */
    void forget() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Files them durably. */
    public void write(KnownBeats beats) throws IOException {
        AtomicFile.replace(file, beats.text());
    }
}
