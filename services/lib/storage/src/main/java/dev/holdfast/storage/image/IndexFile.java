package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.volume.Pace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One index of a page, which is stored twice. Without its checksums, rot in the live disk could not be told from a write.
 *
 * <p>The spare is never synced: it is a second chance, and the scrub writes one that is missing or torn again.
 */
@NullMarked
record IndexFile(Path path) {

    private static final String SPARE = ".spare";

    /** The index that this file is, or whose spare it is. */
    static IndexFile of(Path file) {
        String name = file.getFileName().toString();
        return new IndexFile(
                name.endsWith(SPARE) ? file.resolveSibling(name.substring(0, name.length() - SPARE.length())) : file);
    }

    private Path spare() {
        return path.resolveSibling(path.getFileName() + SPARE);
    }

    Page read() throws IOException {
        try {
            return Page.read(path);
        } catch (IOException failed) {
            return readDirect(spare(), Pace.NONE).orElseThrow(() -> failed);
        }
    }

    /** From the disk itself; empty if both copies are missing or damaged. */
    Optional<Page> readDirect(Pace pace) throws IOException {
        Optional<Page> page = readDirect(path, pace);
        return page.isPresent() ? page : readDirect(spare(), pace);
    }

    private static Optional<Page> readDirect(Path copy, Pace pace) throws IOException {
        try (DirectFile file = DirectFile.open(copy, pace)) {
            return file.read(0)
                    .flatMap(bytes -> Page.decode(DirectFile.copyOf(bytes).array()));
        }
    }

    boolean hasBothCopies(Pace pace) throws IOException {
        return readDirect(path, pace).isPresent() && readDirect(spare(), pace).isPresent();
    }

    /** Writes a damaged copy anew from the other. Returns whether the index itself was healed, and not only its spare. */
    boolean mend() throws IOException {
        boolean isDamaged = readDirect(path, Pace.NONE).isEmpty();
        Page page = readDirect(Pace.NONE).orElse(null);
        if (page == null) {
            return false;
        }
        if (isDamaged) {
            Durable.replace(path, page.encode());
        } else {
            writeSpare(page);
        }
        return isDamaged;
    }

    /** The caller syncs {@link #path}. */
    void create(Page page) throws IOException {
        Durable.write(path, ByteBuffer.wrap(page.encode()));
        writeSpare(page);
    }

    /** Changes it durably, and in one step. */
    void replace(Page page) throws IOException {
        Files.deleteIfExists(spare());
        Durable.replace(path, page.encode());
        writeSpare(page);
    }

    private void writeSpare(Page page) throws IOException {
        Files.deleteIfExists(spare());
        Durable.write(spare(), ByteBuffer.wrap(page.encode()));
    }

    void delete() throws IOException {
        Files.deleteIfExists(spare());
        Files.deleteIfExists(path);
    }
}
