package dev.holdfast.host.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Cheap checks of a guest's folder. Each throws {@link Damage} for a fault of the folder, and another exception if nothing can
 * be said. Any of them may hang with the disk.
 */
public record FolderCheck(Path folder) {

    /** A file system refuses writes a little before its last block is taken. */
    private static final long NO_ROOM_BYTES = 1L << 20;

    private static final long SPARE_BYTES = 64L << 20;
    private static final int EIO = 5;
    private static final String PROBE = ".holdfast-check";

    private interface Step<T> {
        T run() throws IOException;
    }

    /** Returns what tells this folder from another one in its place. */
    public Object requireReadable() throws IOException {
        isEmpty();
        return attempt(folder, "cannot be read", () -> {
            askFileSystem();
            return Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
        });
    }

    /** An ext4 that has shut down still lists a folder from memory, but reads no attribute. */
    private void askFileSystem() throws IOException {
        try (FileCalls calls = new FileCalls()) {
            try {
                calls.attribute(Names.absolute(folder), "user.holdfast", true);
            } catch (IOException failed) {
                if (calls.errno() == EIO) {
                    throw failed;
                }
            }
        }
    }

    /** A new file system that is mounted there counts as empty. */
    public boolean isEmpty() throws IOException {
        return attempt(folder, "cannot be read", () -> {
            try (Stream<Path> content = Files.list(folder)) {
                return content.allMatch(each -> each.endsWith("lost+found"));
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
        });
    }

    /** Those in its subfolders are not counted. */
    public long countNames() throws IOException {
        return attempt(folder, "cannot be read", () -> {
            try (Stream<Path> content = Files.list(folder)) {
                return content.filter(each -> !each.endsWith(PROBE)).count();
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
        });
    }

    /** Empty if nothing has that name. */
    public Optional<BasicFileAttributes> find(String file) throws IOException {
        Path path = folder.resolve(file);
        return attempt(path, "cannot be read", () -> {
            try {
                return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS));
            } catch (NoSuchFileException none) {
                return Optional.empty();
            }
        });
    }

    /** Reads the first byte of a plain file. */
    public void requireReadable(String file) throws IOException {
        Path path = folder.resolve(file);
        attempt(path, "cannot be read", () -> {
            try (FileChannel channel = FileChannel.open(path, READ, NOFOLLOW_LINKS)) {
                return channel.read(ByteBuffer.allocate(1));
            }
        });
    }

    /** Writes nothing. */
    public void requireWritable() throws IOException {
        attempt(folder, "cannot be written", () -> {
            folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
            return null;
        });
    }

    /** Opens a plain file for writing, and writes nothing. */
    public void requireWritable(String file) throws IOException {
        Path path = folder.resolve(file);
        attempt(path, "cannot be written", () -> {
            FileChannel.open(path, READ, WRITE, NOFOLLOW_LINKS).close();
            return null;
        });
    }

    /** Writes a small file, which loses its name at once. */
    public void tryWriting() throws IOException {
        Path probe = folder.resolve(PROBE);
        attempt(folder, "cannot be written", () -> {
            Files.deleteIfExists(probe);
            try (FileChannel channel = FileChannel.open(probe, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
                return channel.write(ByteBuffer.allocate(64 << 10));
            }
        });
    }

    /** @param isOwnUser whether the guest runs as this process does, and so may use the blocks that are kept for root */
    public void requireRoom(boolean isOwnUser) throws IOException {
        File place = folder.toFile();
        if (place.getUsableSpace() >= NO_ROOM_BYTES || place.getTotalSpace() == 0) {
            return;
        }
        if (!isOwnUser) {
            throw new Damage("the file system of " + folder + " is full");
        }
        tryWriting();
    }

    /** Whether a guest would not fill the file system again at once. */
    public boolean hasSpareRoom() {
        File place = folder.toFile();
        return place.getUsableSpace() >= Math.min(SPARE_BYTES, place.getTotalSpace() / 20);
    }

    private static <T> T attempt(Path path, String problem, Step<T> step) throws IOException {
        try {
            return step.run();
        } catch (NoSuchFileException missing) {
            throw new Damage(path + " is missing");
        } catch (NotDirectoryException other) {
            throw new Damage(path + " is not a folder");
        } catch (ClosedByInterruptException ending) {
            throw ending;
        } catch (IOException failed) {
            // Throws if it is this process that can open no more files: that says nothing of the folder.
            FileChannel.open(Path.of("/dev/null")).close();
            throw new Damage(path + " " + problem + ": " + reason(failed));
        }
    }

    private static String reason(IOException failure) {
        return switch (failure) {
            case AccessDeniedException _ -> "Permission denied";
            case FileSystemException named when named.getReason() != null -> named.getReason();
            default -> failure.getMessage();
        };
    }
}
