package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A regular file of a live volume, open for reading. The guest may put anything in its place while it is opened: a link to
 * a file that it must not read, or a pipe that nobody writes to. So no link is followed at any level, and the file is looked
 * at before it is opened. For one thread.
 */
public final class LiveInput implements AutoCloseable {

    private final FileCalls calls = new FileCalls();
    private final String path;
    private int descriptor = -1;

    private LiveInput(String path) {
        this.path = path;
    }

    /**
     * @throws NoSuchFileException if it is not there, or not a regular file any more
     * @throws FileSystemException if it cannot be opened, with the reason
     */
    public static LiveInput open(Path live, String path) throws IOException {
        LiveInput input = new LiveInput(path);
        try {
            int named = named(input.calls, live, path);
            try {
                if (!input.calls.status(named, "").isRegular()) {
                    throw new NoSuchFileException(Names.readable(path));
                }
                input.descriptor = input.calls.reopen(named, path);
            } finally {
                FileCalls.close(named);
            }
            return input;
        } catch (IOException | RuntimeException failed) {
            input.close();
            throw failed;
        }
    }

    /** A descriptor that names what is at that path, below the folder and reached through folders only. */
    static int named(FileCalls calls, Path folder, String path) throws IOException {
        int reached = calls.open(FileCalls.ABSOLUTE, absolute(folder), FileCalls.PATH);
        for (String name : path.isEmpty() ? new String[0] : path.split("/")) {
            int parent = reached;
            try {
                if (name.equals("..")) {
                    throw new NoSuchFileException(Names.readable(path));
                }
                reached = calls.open(parent, name, FileCalls.PATH);
            } finally {
                FileCalls.close(parent);
            }
        }
        return reached;
    }

    /** The path of a folder of ours as {@link FileCalls} takes it. */
    public static String absolute(Path folder) {
        return Names.of(folder.toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Fills the segment from that offset on. @return false if the file ends before */
    boolean read(MemorySegment into, long offset) throws IOException {
        for (long at = 0; at < into.byteSize(); ) {
            int read = calls.read(descriptor, into.asSlice(at), offset + at, path);
            if (read == 0) {
                return false;
            }
            at += read;
        }
        return true;
    }

    /** Where data begins, at that offset or behind it; {@link Long#MAX_VALUE} if there is only a hole up to the end. */
    public long nextData(long offset) throws IOException {
        return calls.nextData(descriptor, offset, path);
    }

    public void sync() throws IOException {
        calls.sync(descriptor, path);
    }

    /** The file as it is now. @param found as it was named in its folder */
    public LiveFile describe(LiveFile found) throws IOException {
        FileCalls.Status status = calls.status(descriptor, "");
        return found.isStill(status) ? found : LiveFile.describe(path, status, LiveFile.extended(calls, FileCalls.openPath(descriptor), true));
    }

    int descriptor() {
        return descriptor;
    }

    @Override
    public void close() {
        if (descriptor >= 0) {
            FileCalls.close(descriptor);
            descriptor = -1;
        }
        calls.close();
    }
}
