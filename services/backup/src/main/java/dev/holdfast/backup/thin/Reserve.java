package dev.holdfast.backup.thin;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/** A file that keeps room for thinning. restic writes a lock and a new index before it frees anything, so a full disk would stay full. */
final class Reserve {

    private static final int BLOCK = 64 << 10;

    private final Path served;
    private final FileStore disk;
    private final long bytes;

    /** Its size is a twentieth of the disk, and at most that many bytes. */
    Reserve(Path served, long mostBytes) throws IOException {
        this.served = served;
        this.disk = Files.getFileStore(served);
        this.bytes = Math.min(mostBytes, disk.getTotalSpace() / 20) / BLOCK * BLOCK;
    }

    void releaseIfFull() throws IOException {
        if (disk.getUsableSpace() < bytes) {
            Files.deleteIfExists(file());
        }
    }

    /** What can be written without using up the room for a new index. */
    long spareBytes() throws IOException {
        return Math.max(0, disk.getUsableSpace() - bytes);
    }

    /** Writes the file unless it is there or room is short. Random bytes keep their size on a disk that compresses. */
    void restore() throws IOException {
        if (bytes == 0 || spareBytes() < bytes || (Files.exists(file()) && Files.size(file()) >= bytes)) {
            return;
        }
        Path file = ServedNote.folder(served, Space.FOLDER).resolve(file().getFileName());
        byte[] block = new byte[BLOCK];
        SplittableRandom random = new SplittableRandom();
        Files.deleteIfExists(file);
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, LinkOption.NOFOLLOW_LINKS)) {
            for (long written = 0; written < bytes; written += BLOCK) {
                random.nextBytes(block);
                out.write(block);
            }
        }
        Ownership.of(served).give(file);
    }

    private Path file() {
        return served.resolve("_space/reserve");
    }
}
