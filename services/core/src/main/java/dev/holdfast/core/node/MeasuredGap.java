package dev.holdfast.core.node;

import dev.holdfast.core.guest.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long the log of this cluster stood still when it lost the node with every role.
 *
 * @param losses how many such losses were rehearsed
 * @param longest the longest gap that was seen; zero if none was
 */
public record MeasuredGap(int losses, Duration longest) {

    /** So many rehearsed losses make a measurement. */
    public static final int ENOUGH = 5;

    /** A shorter gap counts as this: a lease has room for two heartbeats and the watchdog time. */
    public static final Duration SHORTEST = Duration.ofSeconds(2);

    /** A longer gap counts as this, so that no lease grows beyond 15 s by itself. */
    public static final Duration LONGEST = Duration.ofSeconds(10);

    public MeasuredGap {
        if (losses < 0 || longest.isNegative() || longest.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("gap is " + longest.toMillis() + " ms in " + losses
                    + " losses; it must be 0 to " + DurationText.of(LONGEST) + ", in 0 or more losses");
        }
    }

    /** The gap that a lease must outlast. Too few losses can only make it longer than the constant. */
    public Duration counted() {
        return Collections.max(List.of(longest, losses >= ENOUGH ? SHORTEST : TimingRule.KAFKA_GAP));
    }

    /** In one line, for people. */
    public String words() {
        String seen = longest.isZero() ? "" : ", longest gap " + DurationText.of(longest);
        return losses >= ENOUGH
                ? losses + " losses rehearsed" + seen
                : losses + " of " + ENOUGH + " losses rehearsed" + seen + ", so " + DurationText.of(counted())
                        + " is assumed";
    }
}
