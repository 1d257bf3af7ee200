package dev.holdfast.core.node;

import dev.holdfast.core.guest.DurationText;
import java.time.Duration;

/**
 * A timing profile of the lease protocol.
 *
 * @param profile name of the profile; {@code fast}, {@code default}, {@code careful}, {@code quick}, {@code rapid}, or a name of one's own
 * @param beat interval between two heartbeats of a node
 * @param lease how long an acknowledged heartbeat entitles its node to run guests, from its sending
 * @param wd watchdog timeout: guests are dead at the latest this long after the guard was last fed
 * @param feed interval between two feedings of the guard
 * @param margin added to lease and watchdog before a silent node counts as fenced
 * @param rho greatest rate error of any node's monotonic clock, as a fraction; 0.001 is 0.1 %
 */
public record Timing(
        String profile, Duration beat, Duration lease, Duration wd, Duration feed, Duration margin, double rho) {

    public static final Timing FAST = ofMillis("fast", 500, 7_000, 3_000, 500, 1_000);
    public static final Timing DEFAULT = ofMillis("default", 500, 10_000, 5_000, 1_000, 2_000);
    public static final Timing CAREFUL = ofMillis("careful", 1_000, 20_000, 10_000, 1_000, 5_000);

    /** While the gap of the cluster's log is not measured. {@link TimingRule#leaseFor} gives the lease for one that is. */
    public static final Timing QUICK = ofMillis("quick", 500, 6_000, 1_500, 250, 500);

    /** Its lease does not outlast a failover of Kafka. Promises keep it meanwhile. */
    public static final Timing RAPID = ofMillis("rapid", 250, 1_750, 1_000, 125, 500);

    /** What Kafka takes to go on without a broker that led everything; measured, see docs/benchmarks.md. */
    private static final Duration LOG_FAILOVER = Duration.ofSeconds(4);

    private static final Duration SHORTEST_SLOW_DISK = Duration.ofSeconds(1);

    public Timing {
        positive("beat", beat);
        positive("lease", lease);
        positive("feed", feed);
        positive("wd", wd);
        positive("margin", margin);
        require(rho >= 0 && rho < 0.1, "rho", rho, "a fraction from 0 to 0.1, for example 0.001");
        atMost("beat", beat, lease.dividedBy(4), "a quarter of lease " + DurationText.of(lease));
        atMost("feed", feed, wd.dividedBy(2), "half of wd " + DurationText.of(wd));
        atMost("wd", wd, lease.minus(beat.multipliedBy(2)).minusMillis(1),
                "less than lease " + DurationText.of(lease) + " - 2 x beat " + DurationText.of(beat)
                        + ", so that a lost beat does not keep the guard from being fed");
    }

    /** Whether its lease may follow from the measured gap of the log. */
    public boolean isQuick() {
        return QUICK.profile.equals(profile);
    }

    /** Whether its lease may be shorter than a failover of Kafka. */
    public boolean isRapid() {
        return RAPID.profile.equals(profile);
    }

    /** The same under another name. */
    public Timing withProfile(String other) {
        return new Timing(other, beat, lease, wd, feed, margin, rho);
    }

    /** The same with another lease. */
    public Timing withLease(Duration other) {
        return new Timing(profile, beat, other, wd, feed, margin, rho);
    }

    /** What one acknowledged beat is worth, from its sending to the death of the last guest. */
    public Duration leaseAndWd() {
        return lease.plus(wd);
    }

    /** T: what a silent node is given before it counts as fenced. */
    public Duration silenceUntilFenced() {
        return leaseAndWd().plus(margin);
    }

    /** The longest stall of the log after which a healthy node still holds its lease and feeds its guard. */
    public Duration toleratedLogStall() {
        Duration drift = Duration.ofNanos((long) (lease.toNanos() * rho));
        return lease.minus(beat).minus(feed).minus(drift);
    }

    /** How long the log may acknowledge nothing before that is more than a failover of Kafka: the lease, or 6 s for profile rapid. */
    public Duration logPatience() {
        return isRapid() && lease.compareTo(QUICK.lease) < 0 ? QUICK.lease : lease;
    }

    /**
     * How long a disk may take for a write before the log goes on without it: half of what the lease leaves beside {@link
     * #LOG_FAILOVER}. Quick 1 s, fast 1.5 s, default 3 s, careful 8 s. Profile rapid has 3 s, because its lease does not wait for a disk.
     */
    public Duration slowDisk() {
        if (isRapid()) {
            return DEFAULT.slowDisk();
        }
        Duration half = lease.minus(LOG_FAILOVER).dividedBy(2);
        return half.compareTo(SHORTEST_SLOW_DISK) > 0 ? half : SHORTEST_SLOW_DISK;
    }

    /**
     * The profile of that name.
     *
     * @throws IllegalArgumentException naming the known profiles
     */
    public static Timing named(String profile) {
        return switch (profile) {
            case "fast" -> FAST;
            case "default" -> DEFAULT;
            case "careful" -> CAREFUL;
            case "quick" -> QUICK;
            case "rapid" -> RAPID;
            default -> throw new IllegalArgumentException(
                    "profile '" + profile + "': known profiles are fast, default, careful, quick, rapid");
        };
    }

    private static Timing ofMillis(String name, long beat, long lease, long wd, long feed, long margin) {
        return new Timing(
                name,
                Duration.ofMillis(beat),
                Duration.ofMillis(lease),
                Duration.ofMillis(wd),
                Duration.ofMillis(feed),
                Duration.ofMillis(margin),
                0.001);
    }

    private static void positive(String field, Duration value) {
        require(value != null && value.isPositive(), field, value == null ? "missing" : DurationText.of(value),
                "a duration above zero");
    }

    private static void atMost(String field, Duration value, Duration most, String why) {
        require(value.compareTo(most) <= 0, field, DurationText.of(value), "at most " + DurationText.of(most) + ": " + why);
    }

    private static void require(boolean holds, String field, Object value, String rule) {
        if (!holds) {
            throw new IllegalArgumentException("timing." + field + " is " + value + "; it must be " + rule);
        }
    }
}
