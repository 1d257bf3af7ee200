package dev.holdfast.storage.spill;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Owns the temporary files of one piece of work. Its lists and maps must not be used after it is closed. */
public final class Spill implements AutoCloseable {
    private static final ScopedValue<Spill> CURRENT = ScopedValue.newInstance();
    private static final long LEAST_ROOM = 256 << 20;

    private final Path folder;
    private final List<RandomAccessFile> files = new ArrayList<>();
    private boolean isClosed;

    /** Work that may make lists and maps. */
    public interface Work<T> {
        T run() throws IOException;
    }

    public Spill(Path folder) {
        this.folder = folder;
    }

    /** Lists and maps that this thread makes during the work have their files in that folder, until the work ends. */
    public static <T> T within(Path folder, Work<T> work) throws IOException {
        try (Spill spill = new Spill(folder)) {
            return ScopedValue.where(CURRENT, spill).call(work::run);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    /** Outside {@link #within}, files are in the system's temporary folder until the garbage collector closes them. */
    public static Spill current() {
        return CURRENT.isBound() ? CURRENT.get() : new Spill(systemFolder());
    }

    private static Path systemFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Not a channel, which an interrupt of one thread would close for all. */
    synchronized RandomAccessFile open() throws IOException {
        if (isClosed) {
            throw new IOException("the work on this list has ended");
        }
        // Comparing a volume is the way to free its disk, so that must not need room there.
        boolean isFull = Files.getFileStore(folder).getUsableSpace() < LEAST_ROOM;
        Path name = Files.createTempFile(isFull ? systemFolder() : folder, ".spill", "");
        try {
            files.add(new RandomAccessFile(name.toFile(), "rw"));
            return files.getLast();
        } finally {
            Files.delete(name);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (RandomAccessFile file : files) {
            try {
                file.close();
            } catch (IOException _) {
                // Nobody needs what is in it.
            }
        }
        files.clear();
    }
}
