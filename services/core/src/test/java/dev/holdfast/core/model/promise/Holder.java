package dev.holdfast.core.model.promise;

import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.PromiseTimes;
import java.time.Duration;

/** The node x, whose guard holds the lease. All times count from now. */
record Holder(Guard guard, Services services) {
    /**
     * @param lease without its promises, which each {@link Witness} keeps, so that equal witnesses can change places
     * @param deadline null until it is armed
     * @param looked the deadline that it takes once it has fed the device; null unless it stands between look and feeding
     * @param deadIn when the guests are dead at the latest, if the guard stands still from now on
     */
    record Guard(GuardLease lease, Duration deadline, Duration looked, Duration deadIn, boolean started) {
        Guard with(GuardLease next) {
            return new Guard(next, deadline, looked, deadIn, started);
        }

        Guard with(Duration nextDeadline, Duration nextLooked, Duration nextDeadIn) {
            return new Guard(lease, nextDeadline, nextLooked, nextDeadIn, started);
        }

        boolean hasExpired() {
            return deadline != null && deadline.isZero() && looked == null;
        }
    }

    /**
     * @param timing the place in the setting of the timing that it names
     * @param announced whether the guard knows of a heartbeat that is not sent yet
     * @param flying its heartbeat on the way to the log, or null. The next one takes its place, so it is lost
     * @param orphan the same of the process before
     * @param earned the lease that its heartbeats on the log are worth
     * @param landed the place of the timing in its newest heartbeat on the log; {@link #NONE} for none
     * @param feeding one that is held up, or null
     */
    record Services(
            int incarnation,
            int timing,
            boolean announced,
            Beat flying,
            Beat orphan,
            Duration earned,
            int landed,
            Feeding feeding) {
        static final int NONE = -1;

        Services with(Feeding next) {
            return new Services(incarnation, timing, announced, flying, orphan, earned, landed, next);
        }

        Services withOrphan(Beat next) {
            return new Services(incarnation, timing, announced, flying, next, earned, landed, feeding);
        }
    }

    /** @param overtaken whether a later heartbeat is on the log already */
    record Beat(int incarnation, int timing, Duration worth, boolean overtaken) {
        Beat after(Duration tick) {
            return new Beat(incarnation, timing, Setting.after(tick, worth), overtaken);
        }

        Beat withoutWorth(boolean isOvertaken) {
            return new Beat(incarnation, timing, Duration.ZERO, isOvertaken);
        }
    }

    record Feeding(Duration left, Duration wd) {}

    /** With an expired guard only the death of the guests is left to happen. A heartbeat would only delay the fence. */
    Holder expired() {
        return new Holder(new Guard(null, Duration.ZERO, null, guard.deadIn, guard.started), null);
    }

    Holder after(Duration tick) {
        GuardLease lease = guard.lease;
        Guard older = new Guard(
                lease == null ? null : leaseWith(lease, Setting.after(tick, lease.logEnd()), lease.times()),
                Setting.after(tick, guard.deadline),
                Setting.after(tick, guard.looked),
                Setting.after(tick, guard.deadIn),
                guard.started);
        return new Holder(older, services == null ? null : servicesAfter(tick));
    }

    private Services servicesAfter(Duration tick) {
        Feeding feeding = services.feeding;
        Duration left = feeding == null ? Duration.ZERO : Setting.after(tick, feeding.left);
        return new Services(
                services.incarnation,
                services.timing,
                services.announced,
                services.flying == null ? null : services.flying.after(tick),
                services.orphan,
                Setting.after(tick, services.earned),
                services.landed,
                feeding == null || left.compareTo(feeding.wd) <= 0 ? null : new Feeding(left, feeding.wd));
    }

    static GuardLease leaseWith(GuardLease lease, Duration logEnd, PromiseTimes times) {
        return new GuardLease(
                logEnd,
                lease.length(),
                lease.lengthChanged(),
                lease.wd(),
                times,
                lease.named(),
                lease.namedSince(),
                lease.promises());
    }
}
