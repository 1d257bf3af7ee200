package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file or folder of a volume, reached through no link. Its path stays that very file, whatever the guest's user renames. */
public record PinnedFile(int descriptor) implements Closeable {
    /** @param file relative to the volume; empty for the volume itself */
    public static PinnedFile of(Path volume, String file) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            PinnedFile pinned =
                    new PinnedFile(LiveInput.named(calls, volume, Names.of(file.getBytes(StandardCharsets.UTF_8))));
            if (!Files.isRegularFile(pinned.path()) && !Files.isDirectory(pinned.path())) {
                pinned.close();
                throw new IOException(file + " is not a plain file");
            }
            return pinned;
        }
    }

    public Path path() {
        return Path.of(FileCalls.openPath(descriptor));
    }

    /** Frees these bytes if the file system can. Returns where data may begin from that offset on. */
    public long punchHole(long offset, long bytes) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            int open = calls.reopenToWrite(descriptor, "a disk");
            try {
                calls.punchHole(open, offset, bytes, "a disk");
                return calls.nextData(open, offset, "a disk");
            } finally {
                FileCalls.close(open);
            }
        }
    }

    @Override
    public void close() {
        FileCalls.close(descriptor);
    }
}
