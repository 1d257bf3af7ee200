package dev.holdfast.node.room;

import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.host.disk.DiskProbe;
import dev.holdfast.host.file.Mount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Finds out whether the file system of the volumes works, by writing, syncing and reading a few bytes. For one thread.
 *
 * <p>A fault stops guests, and may cost their newest data. So only an error that says that the disk has failed counts, and only twice
 * in a row. A lack of room is no error here. Any other error, such as too many open files, is a warning.
 */
public final class FolderProbe {

    private static final int FAILURES = 2;

    /** A disk that fails now and then must not get its guests back in between. */
    private static final int SUCCESSES = 5;

    private static final String GONE = "the folder is gone";
    private static final String UNMOUNTED = "its file system is no longer mounted";
    private static final String GARBLED = "it does not return what was written";

    /** Java names an errno only by its text. Nodes run in the C locale. */
    private static final Set<String> FAULTS = Set.of(
            GONE,
            UNMOUNTED,
            GARBLED,
            "Input/output error",
            "Read-only file system",
            "Structure needs cleaning",
            "Bad message",
            "Not a directory",
            "No such device",
            "No such device or address",
            "Stale file handle",
            "Transport endpoint is not connected");

    private static final Set<String> NO_ROOM = Set.of("No space left on device", "Disk quota exceeded");

    private final Path folder;
    private String mountPoint;
    private int failures;
    private int successes;
    private PoolHealth newest;

    /** For that absolute path. */
    public FolderProbe(Path folder) {
        this.folder = folder;
    }

    /** Waits for as long as the disk takes. Null if the very first probe has failed, and the second is still to come. */
    public PoolHealth look() {
        try {
            requireMount();
            probe();
            DiskSpace space = DiskSpace.of(folder);
            failures = 0;
            successes = Math.min(successes + 1, SUCCESSES);
            if (!isFaulted() || successes == SUCCESSES) {
                newest = health(PoolState.ONLINE, space, "");
            }
        } catch (IOException failed) {
            note(reason(failed));
        }
        return newest;
    }

    private void note(String reason) {
        successes = 0;
        boolean isFault = FAULTS.contains(reason);
        failures = isFault ? Math.min(failures + 1, FAILURES) : 0;
        if (failures == FAILURES) {
            newest = health(PoolState.FAULTED, new DiskSpace(0, 0), reason);
        } else if (!isFault && !isFaulted()) {
            newest = health(PoolState.ONLINE, spaceIfKnown(), "it cannot be checked (" + reason + ")");
        }
    }

    private boolean isFaulted() {
        return newest != null && newest.state() == PoolState.FAULTED;
    }

    private PoolHealth health(PoolState state, DiskSpace space, String detail) {
        return new PoolHealth(folder.toString(), state, space.sizeBytes(), space.usedBytes(), 0, null, detail);
    }

    private DiskSpace spaceIfKnown() {
        try {
            return DiskSpace.of(folder);
        } catch (IOException unknown) {
            return new DiskSpace(0, 0);
        }
    }

    /** Below a mount that is gone lies an empty folder, which works well. */
    private void requireMount() throws IOException {
        List<String> mounted = Mount.all().stream().map(Mount::mountPoint).toList();
        if (mountPoint != null && !mounted.contains(mountPoint)) {
            throw new IOException(UNMOUNTED);
        }
        String real = folder.toRealPath() + "/";
        mountPoint = mounted.stream()
                .filter(point -> real.startsWith(point + "/"))
                .max(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    private void probe() throws IOException {
        Path file = folder.resolve(DiskProbe.FILE);
        ByteBuffer written = ByteBuffer.allocate(Long.BYTES).putLong(0, System.nanoTime());
        ByteBuffer read = ByteBuffer.allocate(Long.BYTES);
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.write(written, Long.BYTES);
            channel.force(false);
            channel.read(read, Long.BYTES);
        } catch (IOException failed) {
            if (NO_ROOM.contains(reason(failed))) {
                return;
            }
            throw failed;
        }
        if (read.getLong(0) != written.getLong(0)) {
            throw new IOException(GARBLED);
        }
    }

    private static String reason(IOException failed) {
        return switch (failed) {
            case NoSuchFileException _ -> GONE;
            case AccessDeniedException _ -> "Permission denied";
            case FileSystemException named -> String.valueOf(named.getReason());
            default -> String.valueOf(failed.getMessage());
        };
    }
}
