package dev.holdfast.storage.volume;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A complete snapshot that can be read as files. Retention leaves it alone until it is closed. */
public interface ReadableSnapshot extends AutoCloseable {

    /** How its files lie in {@link #folder}. */
    enum Layout {
        /** As the guest sees them. */
        FILES,
        /** As a directory volume stores a snapshot: a manifest and a tree of parts. */
        PARTS
    }

    StoredSnapshot snapshot();

    Layout layout();

    /** Must not be written to. */
    Path folder();

    /** The block devices of the volume, by their path below its dataset. */
    Map<String, Path> devices();

    /** A disk that is not among the files. Whoever opens it closes it. */
    record Disk(String name, long bytes, Supplier<InputStream> content) {}

    /** The images of a directory volume. */
    default List<Disk> images() throws IOException {
        return List.of();
    }

    /**
     * To be asked after reading.
     *
     * @throws IOException if the files were taken away meanwhile, so that the reader may have seen only a part
     */
    default void requireIntact() throws IOException {}

    @Override
    void close() throws IOException;
}
