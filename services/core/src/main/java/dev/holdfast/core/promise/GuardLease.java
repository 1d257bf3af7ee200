package dev.holdfast.core.promise;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The lease of one incarnation as its guard holds it: by the log's acknowledgements or by promises, whichever ends later (rule
 * V3). Times are on the guard's lease clock. {@code GuardLifecycle} makes its end final.
 *
 * @param logEnd when the lease by acknowledgements ends
 * @param length the lease that the newest heartbeat named
 * @param lengthChanged whether that has changed since the last feeding
 * @param wd the watchdog time that the guard was fed with last, but at most that of its times then. It is taken off each promise, so a
 *     longer one might leave nothing of it
 * @param times what it asks for: never more than an acknowledged heartbeat named, nor more than the newest one names
 * @param named those of the newest heartbeat
 * @param namedSince the first heartbeat that named them
 * @param promises the newest ask that each voter has answered with "yes"
 */
public record GuardLease(
        Duration logEnd,
        Duration length,
        boolean lengthChanged,
        Duration wd,
        PromiseTimes times,
        PromiseTimes named,
        long namedSince,
        Map<String, Ask> promises) {
    /** Several heartbeats in a row are missing by then. */
    private static final Duration WITHOUT_LOG = Duration.ofSeconds(2);

    /** A deadline that the lease allows, and the watchdog time that goes with it. */
    public record Renewal(Duration wd, Duration deadline) {}

    public GuardLease {
        promises = Map.copyOf(promises);
    }

    /** Before the first heartbeat of an incarnation. It is worth nothing until the guard is armed. */
    public static GuardLease first(HeartbeatNotice notice) {
        return new GuardLease(
                Duration.ZERO,
                notice.lease(),
                false,
                Duration.ZERO,
                notice.times(),
                notice.times(),
                notice.seq(),
                Map.of());
    }

    /** How many of the other voters must promise, so that any K witnesses include one of them. */
    public static int promisesNeeded(int otherVoters) {
        return otherVoters - Majority.WITNESSES + 1;
    }

    /** Shorter times count at once, because whoever reads that heartbeat may rely on them. Longer ones wait for the log. */
    public GuardLease beforeHeartbeat(HeartbeatNotice notice, Duration now) {
        PromiseTimes next = notice.times();
        long since = next.equals(named) ? namedSince : notice.seq();
        boolean counts = notice.ackedSeq() >= since || next.span().compareTo(times.span()) <= 0;
        boolean changed = lengthChanged || !notice.lease().equals(length);
        return new GuardLease(
                earlier(logEnd, now.plus(notice.lease())),
                notice.lease(),
                changed,
                wd,
                counts ? next : times,
                next,
                since,
                promises);
    }

    /**
     * Whether a feeding may name a lease that has been given up since. That is one that is too long, or the first after a change: one
     * thread feeds, so only that one can have been held up.
     */
    public boolean isOutdated(Duration left) {
        return lengthChanged || left.compareTo(length) > 0;
    }

    /** An outdated feeding renews nothing. */
    public GuardLease fed(Duration left, Duration fedWd, Duration now) {
        Duration newWd = earlier(fedWd, times.wd());
        return new GuardLease(
                isOutdated(left) ? logEnd : now.plus(left), length, false, newWd, times, named, namedSince, promises);
    }

    /** That voter has answered the ask with "yes". */
    public GuardLease promised(String voter, Ask ask) {
        Ask before = promises.get(voter);
        if (before != null && before.sentAt().compareTo(ask.sentAt()) >= 0) {
            return this;
        }
        Map<String, Ask> next = new HashMap<>(promises);
        next.put(voter, ask);
        return new GuardLease(logEnd, length, lengthChanged, wd, times, named, namedSince, next);
    }

    public Ask ask(Incarnation incarnation, Duration now, Duration clock, ServicesState services) {
        return new Ask(incarnation, now, times.span(), times.duration(), clock, services, isWithoutLog(now));
    }

    /** The time since the newest acknowledged heartbeat was sent. */
    public Duration unacknowledged(Duration now) {
        return now.minus(logEnd.minus(length));
    }

    /** When the lease by promises ends; zero if too few voters have promised. */
    public Duration promisedEnd(int needed) {
        return promises.values().stream()
                .map(ask -> ask.sentAt().plus(earlier(ask.span(), times.span())).minus(wd))
                .sorted(Comparator.reverseOrder())
                .skip(needed - 1L)
                .findFirst()
                .orElse(Duration.ZERO);
    }

    public Duration end(int needed) {
        Duration promised = promisedEnd(needed);
        return promised.compareTo(logEnd) > 0 ? promised : logEnd;
    }

    /** Whether the log has stopped acknowledging, and promises keep the lease. */
    public boolean isOnPromises(int needed, Duration now) {
        return isWithoutLog(now) && promisedEnd(needed).compareTo(logEnd) > 0;
    }

    /**
     * The deadline that this lease allows now (rule R5). It is never far off, because the guests' addresses end with it
     * even if the guard stands still. While disarmed it is nearer than any lease, because the supervisor may still go by it after arming.
     *
     * @return empty if the lease would not outlive the timer of the watchdog device, so that the deadline stays as it is
     */
    public Optional<Renewal> renewal(int needed, boolean hasDevice, Duration now) {
        if (!hasDevice && wd.compareTo(times.wd()) > 0) {
            // The services have resumed under a shorter timing, and cannot feed yet. A device keeps its time: its timer
            // still runs.
            return new GuardLease(logEnd, length, lengthChanged, times.wd(), times, named, namedSince, promises)
                    .renewal(needed, false, now);
        }
        Duration end = end(needed);
        if (hasDevice && now.plus(wd).compareTo(end) >= 0) {
            return Optional.empty();
        }
        Duration deadline = earlier(end, now.plus(hasDevice || Disarming.isEndless(length) ? wd : times.span()));
        return Optional.of(new Renewal(wd, deadline));
    }

    private boolean isWithoutLog(Duration now) {
        return unacknowledged(now).compareTo(WITHOUT_LOG) > 0;
    }

    private static Duration earlier(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
