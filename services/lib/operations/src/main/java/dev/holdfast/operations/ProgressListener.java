package dev.holdfast.operations;

import dev.holdfast.audit.check.Bounds;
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

    /**
     * A pass over a journal begins.
     *
     * @param done what is done to its entries, as {@code replayed}
     */
    default Pass pass(String done, Bounds bounds) {
        return _ -> {};
    }

    /** Hears how many entries are done so far. */
    interface Pass {
        void at(long entries);

        default void end(long entries) {}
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
