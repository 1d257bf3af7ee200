package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The place that holds a copy. Paths are those of the {@link Layout}; nothing else that lies there is listed or touched. */
sealed interface CopyStore extends AutoCloseable permits Bucket, CopyFolder {

    /**
     * One version of a file. A folder has only one.
     *
     * @param at when it was written, by the store's clock
     * @param etag null in a folder
     * @param isMarker it has no content, and hides the older versions from ordinary clients
     */
    record Stored(String path, String version, long size, Instant at, String etag, boolean isMarker) {

        String id() {
            return path + " " + version;
        }
    }

    static CopyStore of(CopyPlace place) throws IOException {
        return place.isFolder() ? new CopyFolder(Path.of(place.address())) : new Bucket(place);
    }

    /** Tells this store from others, also from another disk that is mounted at the same path. */
    String identity() throws IOException;

    /** The versions of each path that begins so, oldest first. */
    Map<String, List<Stored>> list(String start) throws IOException;

    /** Whether that version surely has this content. */
    boolean holds(Stored stored, Content content) throws IOException;

    /** Returns the new version. */
    String put(String path, Content content, Instant lockedUntil) throws IOException;

    /** Afterwards it is locked at least until then. */
    void lock(String path, String version, Instant until) throws IOException;

    /** False if that is refused. */
    boolean delete(String path, String version) throws IOException;

    /** False if it is gone. */
    boolean download(Stored stored, Path file) throws IOException;

    /** At most so many of its first bytes. */
    byte[] start(Stored stored, int bytes) throws IOException;

    @Override
    void close();
}
