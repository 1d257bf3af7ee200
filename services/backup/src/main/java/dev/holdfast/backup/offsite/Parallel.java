package dev.holdfast.backup.offsite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Gatherers;

/** Several requests at a time, because a far server takes long to answer each. */
final class Parallel {

    private static final int AT_ONCE = 4;

    /** The work on one item. */
    interface Step<T, R> {
        R apply(T item) throws IOException;
    }

    private Parallel() {}

    /** The results in the order of the items. The first failure ends the work on the others. */
    static <T, R> List<R> map(List<T> items, Step<T, R> step) throws IOException {
        try {
            return items.stream()
                    .gather(Gatherers.mapConcurrent(AT_ONCE, (T item) -> unchecked(step, item)))
                    .toList();
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static <T, R> R unchecked(Step<T, R> step, T item) {
        try {
            return step.apply(item);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
