package dev.holdfast.core.plan;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.reason.Reason;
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
    public Optional<Reason> mistake() {
        return within("threshold", threshold, 1, 200)
                .or(() -> within("above", above, 0, 100))
                .or(() -> within("limit", limit, 1, 200))
                .or(() -> within("after, in seconds,", after.toSeconds(), 0, 86_400))
                .or(() -> within("rest, in seconds,", rest.toSeconds(), 0, 86_400));
    }

    private static Optional<Reason> within(String name, long value, long least, long most) {
        return value >= least && value <= most
                ? Optional.empty()
                : Optional.of(Reason.of("out-of-range", "%s is %s; it must be %s to %s", name, value, least, most));
    }

    @Override
    public String toString() {
        return description().text();
    }

    public Reason description() {
        return Reason.of(
                "balancing-policy",
                "an imbalance of %s % for %s, with a node at %s %, moves %s; %s apart, at most %s a day",
                threshold,
                DurationText.of(after),
                above,
                cold ? Reason.of("any-guest", "any guest") : Reason.of("live-machine", "a machine live"),
                DurationText.of(rest),
                limit);
    }
}
