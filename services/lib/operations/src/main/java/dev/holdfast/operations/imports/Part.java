package dev.holdfast.operations.imports;

import java.nio.file.Path;
import java.util.function.LongConsumer;

/** Something that is brought into the data folder of a guest, whole or not at all. */
public interface Part {

    /** Its name in there. */
    String target();

    /** Says which source it is, and changes whenever the source does. */
    String identity();

    /** How much room it needs. */
    long bytes();

    /**
     * Writes it.
     *
     * @param to there is nothing yet
     * @param done hears how many of its bytes are written
     */
    void bring(Path to, LongConsumer done);
}
