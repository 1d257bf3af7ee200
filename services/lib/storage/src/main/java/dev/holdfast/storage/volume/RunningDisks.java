package dev.holdfast.storage.volume;

import dev.holdfast.core.volume.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The disks of a virtual machine that runs: whoever runs it can copy them while it writes on. */
public interface RunningDisks {

    /** Those that it writes to, by their paths in its volume. */
    List<String> files();

    /**
     * Begins to speak with the machine about one copy. Whatever is left of an earlier one is ended.
     *
     * @param base the newest snapshot here; null if there is none
     * @return empty if this machine knows no way to do it
     * @throws IOException if it should, but does not now
     */
    Optional<Copying> open(Snapshot base) throws IOException;

    /** One copy of all disks, of one moment. */
    interface Copying extends AutoCloseable {

        /**
         * At most so many bytes have been written to a disk, or discarded, since the moment of the base; empty if the machine
         * does not know what was.
         */
        OptionalLong written(String file) throws IOException;

        /**
         * Names the image that a disk is to be copied to.
         *
         * @param image an empty one, {@link DiskImage}
         * @param whole all of the disk, not only what was written since the base
         */
        void prepare(String file, Path image, boolean whole) throws IOException;

        /**
         * The moment: once this returns, what the disks hold now is what their images will hold.
         *
         * @param snapshot what is written from now on is noted against the snapshot of this epoch and sequence
         */
        void begin(long epoch, long sequence) throws IOException;

        /** @throws IOException if not every image is complete: then none is worth anything */
        void await() throws IOException;

        /** Ends a copy that is still being made. */
        @Override
        void close();
    }
}
