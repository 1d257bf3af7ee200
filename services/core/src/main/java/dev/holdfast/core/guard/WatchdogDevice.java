package dev.holdfast.core.guard;

import dev.holdfast.core.node.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A watchdog device, and the timing that a node runs with it.
 *
 * <pre>
 * D      the shortest timeout of the device that is at least wd; its longest if there is none
 * wd     D, plus what the cluster's margin lacks of 250 ms + 2 % of D
 * lease  longer by the second that the guard kills before the reset; or by what wd grew, if that is more
 * </pre>
 *
 * So rule R5 holds for the device as it is written, and guests outlive the same stall of the log as without a device.
 *
 * @param name what its driver calls it, and heartbeats name in guardKind
 * @param timeouts those that the driver read back as they were set, in ascending order; at least one
 */
public record WatchdogDevice(String name, List<Duration> timeouts) {

    /** The guard kills the guests this long before the reset, so that an ordinary lapse resets nothing. */
    public static final Duration TIME_TO_KILL = Duration.ofSeconds(1);

    public static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(3);
    /** Up to here 2 % are less than a second, so what is added to wd for them never selects a longer timeout. */
    public static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(45);

    /** To lease + wd of the cluster, for a device that takes every number of seconds. It counts where heartbeats were lost. */
    public static final Duration ADDS_AT_MOST = Duration.ofSeconds(5);

    private static final Duration LATE_BY = Duration.ofMillis(250);
    private static final int LATE_BY_PARTS = 50;
    private static final String NOT_FED = ", not fed";

    public WatchdogDevice {
        timeouts = List.copyOf(timeouts);
    }

    /** Whether heartbeats with that guardKind name a device. */
    public static boolean isNamedBy(String guardKind) {
        return guardKind != null && !guardKind.equals("process") && !guardKind.equals("none");
    }

    /** The guardKind of heartbeats while a test lets that device run out. */
    public static String notFed(String name) {
        return name + NOT_FED;
    }

    /** The device that a guardKind names, fed or not. */
    public static String nameIn(String guardKind) {
        return guardKind.endsWith(NOT_FED) ? guardKind.substring(0, guardKind.length() - NOT_FED.length()) : guardKind;
    }

    /** The timing of a node with this device in a cluster with that timing. */
    public Timing timingFor(Timing cluster) {
        Duration timeout = timeouts.stream()
                .filter(each -> each.compareTo(cluster.wd()) >= 0)
                .findFirst()
                .orElse(timeouts.getLast());
        Duration lacking = longer(
                Duration.ZERO, LATE_BY.plus(timeout.dividedBy(LATE_BY_PARTS)).minus(cluster.margin()));
        Duration wd = timeout.plus(lacking);
        Duration lease = cluster.lease().plus(longer(TIME_TO_KILL.plus(lacking), wd.minus(cluster.wd())));
        Duration longestFeed = timeout.minus(TIME_TO_KILL).dividedBy(2);
        Duration feed = cluster.feed().compareTo(longestFeed) <= 0 ? cluster.feed() : longestFeed;
        return new Timing(cluster.profile(), cluster.beat(), lease, wd, feed, cluster.margin(), cluster.rho());
    }

    /** The longest timeout that keeps the promise of that wd; empty if all are longer. */
    public Optional<Duration> timeoutWithin(Duration wd) {
        for (Duration timeout : timeouts.reversed()) {
            if (timeout.compareTo(wd) <= 0) {
                return Optional.of(timeout);
            }
        }
        return Optional.empty();
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
