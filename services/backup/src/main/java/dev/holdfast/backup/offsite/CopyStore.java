package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The place that holds a copy. Paths are those of the {@link Layout}; nothing else that lies there is listed or touched. */
sealed interface CopyStore extends AutoCloseable permits Bucket, CopyFolder {

    /**
     * One version of a file. A folder has only one.
     *
     * @param at when it was written, as the store says. MinIO lets the writer choose it
     * @param isMarker it has no content, and hides the older versions from ordinary clients
     */
    record Stored(String path, String version, long size, Instant at, boolean isMarker) {

        String id() {
            return path + " " + version;
        }
    }

    /** Takes each version of a listing. */
    interface Visitor {
        void visit(Stored stored) throws IOException;
    }

    static CopyStore of(CopyPlace place, Consumer<String> warnings) throws IOException {
        return place.isFolder() ? new CopyFolder(Path.of(place.address())) : new Bucket(place, warnings);
    }

    /** Tells this store from others, also from another disk that is mounted at the same path. */
    String identity() throws IOException;

    /** Visits each version in no fixed order, and keeps none. The start is empty, a folder with its slash, or a whole path. */
    void scan(String start, Visitor visitor) throws IOException;

    /** Reads that version. Empty if it is gone. */
    Optional<String> sha256(Stored stored) throws IOException;

    /** Returns the new version. */
    String put(String path, Content content, Instant lockedUntil) throws IOException;

    /** Afterwards it is locked at least until then. False if it is gone. */
    boolean lock(String path, String version, Instant until) throws IOException;

    /** False if that is refused. */
    boolean delete(String path, String version) throws IOException;

    /** False if it is gone. */
    boolean download(Stored stored, Path file) throws IOException;

    /** At most so many of its first bytes. */
    byte[] start(Stored stored, int bytes) throws IOException;

    @Override
    void close();
}
