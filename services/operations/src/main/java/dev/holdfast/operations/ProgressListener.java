package dev.holdfast.operations;

import dev.holdfast.backup.Progress;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Hears what a use case does while it runs. Sentences of progress and warnings go to {@link #accept}. */
@FunctionalInterface
public interface ProgressListener extends Consumer<String> {

    /** Advice for people, which a program does not need. */
    default void hint(String sentence) {
        accept(sentence);
    }

    /** A copy of so many bytes begins. */
    default Copy copy(String what, long bytes) {
        return _ -> {};
    }

    /** A transfer from a backup target begins. */
    default Transfer transfer() {
        return (_, _, _) -> {};
    }

    /** Hears how many bytes are copied so far. */
    interface Copy extends LongConsumer {
        /** All is written, and on the disk. */
        default void end() {}
    }

    /** Hears the steps of a transfer. */
    interface Transfer extends Progress, AutoCloseable {
        @Override
        default void close() {}
    }
}
