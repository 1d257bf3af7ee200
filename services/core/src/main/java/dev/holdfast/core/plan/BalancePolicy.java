package dev.holdfast.core.plan;

import dev.holdfast.core.guest.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * When guests are moved to even out the load.
 *
 * @param threshold the least imbalance: the standard deviation of the nodes' loads, in percent of their mean
 * @param above the least load of the busiest node, in percent
 * @param after how long that must last
 * @param rest between two moves
 * @param limit moves in 24 hours
 * @param cold whether guests move too that have an outage by it
 */
public record BalancePolicy(int threshold, int above, Duration after, Duration rest, int limit, boolean cold) {

    public static final BalancePolicy DEFAULT =
            new BalancePolicy(30, 50, Duration.ofMinutes(10), Duration.ofMinutes(10), 12, false);

    /** The first value that is out of range. */
    public Optional<String> mistake() {
        return within("threshold", threshold, 1, 200)
                .or(() -> within("above", above, 0, 100))
                .or(() -> within("limit", limit, 1, 200))
                .or(() -> within("after, in seconds,", after.toSeconds(), 0, 86_400))
                .or(() -> within("rest, in seconds,", rest.toSeconds(), 0, 86_400));
    }

    private static Optional<String> within(String name, long value, long least, long most) {
        return value >= least && value <= most
                ? Optional.empty()
                : Optional.of(name + " is " + value + "; it must be " + least + " to " + most);
    }

    @Override
    public String toString() {
        return "an imbalance of " + threshold + " % for " + DurationText.of(after) + ", with a node at " + above
                + " %, moves " + (cold ? "any guest" : "a machine live") + "; " + DurationText.of(rest)
                + " apart, at most " + limit + " a day";
    }
}
