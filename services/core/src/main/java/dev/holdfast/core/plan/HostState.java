package dev.holdfast.core.plan;

import dev.holdfast.core.builder.Buildable;
import java.time.Duration;

/**
 * A host as the log shows it.
 *
 * @param since when its UPS got its status, by the cluster's clock
 * @param drained whether its low battery put it into maintenance
 */
public record HostState(long boot, HostFacts facts, Duration since, boolean drained) implements Buildable<HostState> {

    /** Longer than a flicker or a self-test. */
    private static final Duration GRACE = Duration.ofSeconds(12);

    /** Whether its UPS has had its status for long enough to stop guests for it. */
    public boolean hasLasted(Duration now) {
        return now.minus(since).compareTo(GRACE) >= 0;
    }
}
