package dev.holdfast.core.promise;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a guard sees of its guests while its node sends no heartbeats (rule V7).
 *
 * @param epochs of the runs that live, and whose networks have a carrier
 * @param since the node's witness clock when that last changed
 */
@NullMarked
public record ServingRuns(List<Long> epochs, Duration since) {

    public static final ServingRuns NONE = new ServingRuns(List.of(), Duration.ZERO);

    public ServingRuns {
        epochs = epochs.stream().sorted().toList();
    }

    /** After a check that found those runs. */
    public ServingRuns after(List<Long> found, Duration clock) {
        ServingRuns next = new ServingRuns(found, clock);
        return next.epochs.equals(epochs) ? this : next;
    }

    public boolean has(long epoch) {
        return Collections.binarySearch(epochs, epoch) >= 0;
    }
}
