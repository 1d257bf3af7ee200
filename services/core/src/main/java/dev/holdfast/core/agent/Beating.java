package dev.holdfast.core.agent;

import dev.holdfast.core.lease.Lease;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * What one incarnation's heart does at each tick, without timers, log or guard: in which order a beat is put together
 * (rule R2), what an acknowledgement renews (R3), when the guard may be fed (R5), and when it is over. Beats come from
 * one thread, acknowledgements and feedings from others.
 */
public final class Beating {

    /** Between two ticks the clocks of a running machine never part by more; a suspended machine's do. */
    private static final Duration SUSPENDED = Duration.ofMillis(250);

    /** Two readings further apart than this were not of one moment: the thread stood still between them. */
    private static final Duration ONE_MOMENT = Duration.ofMillis(50);

    private static final int MOST_READINGS = 5;

    /** The machine's two clocks (rule R4). */
    public interface Clocks {

        /** The larger advance. */
        Duration lease();

        /** The smaller advance. */
        Duration witness();
    }

    /** What a tick comes to. */
    public sealed interface Beat {

        /** Send it; its acknowledgement renews the lease from {@code leaseSentAt} by what it names. */
        record Send(Heartbeat beat, Duration leaseSentAt) implements Beat {}

        /** The guard has not allowed this one. */
        record Withheld() implements Beat {}

        /** No more beats. */
        record Over(Lapsed.Reason reason, String detail) implements Beat {}
    }

    /** What a look at the guard comes to. */
    public sealed interface Feeding {

        /** Feed it with that watchdog time, or arm it: the lease is held until then. */
        record Feed(Duration now, Duration until, Duration wd) implements Feeding {}

        /** Not now. */
        record Wait() implements Feeding {}

        /** Never again. */
        record Over(Lapsed.Reason reason, String detail) implements Feeding {}
    }

    /** A guard that holds the lease itself, and exchanges promises. */
    public interface PromisingGuard {
        /** What that heartbeat must say for the guard; empty if it must not be sent. */
        Optional<GuardReport> beforeHeartbeat(HeartbeatNotice notice);
    }

    /** The newest own beat that the log took. */
    private record Acked(long seq, long offset) {}

    private final Pulse pulse;
    private final Pace pace;
    private final Lease lease;
    private final Clocks clocks;
    private final Supplier<Map<String, Heartbeat.Seen>> seen;
    private final Supplier<Map<String, Long>> running;
    private final PoolNews pool;
    private final HostNews host;
    private final AtomicReference<Acked> acked = new AtomicReference<>(new Acked(0, -1));
    private volatile String guardKind;
    private volatile Supplier<NodeRoles> roles = () -> null;
    /** Null for a guard of an older release. */
    private volatile PromisingGuard guard;
    private volatile long seq;
    private volatile long resumedAfter;
    private Duration clocksApart;

    /**
     * @param timing of the settings whose version the pulse names; newer ones are offered later
     * @param seen what was read of the other voters up to now
     * @param running guests that run or may be starting here, with the epoch of each; asked at every beat
     * @param pool what was last found of the pool of volumes, null if there is none; asked at every beat, so it must
     *     answer from memory and must not throw
     * @param host what this node has for virtual machines, null while that is not known; asked as the pool is
     */
    public Beating(
            Pulse pulse,
            Timing timing,
            Lease lease,
            Clocks clocks,
            Supplier<Map<String, Heartbeat.Seen>> seen,
            Supplier<Map<String, Long>> running,
            Supplier<PoolHealth> pool,
            Supplier<MachineHost> host) {
        this.pulse = pulse;
        this.guardKind = pulse.guardKind();
        this.pace = new Pace(pulse.settingsVersion(), timing);
        this.lease = lease;
        this.clocks = clocks;
        this.seen = seen;
        this.running = running;
        this.pool = new PoolNews(pool);
        this.host = new HostNews(host);
        this.clocksApart = clocksApart();
    }

    /** Newer settings are in force. They are taken on with one of the next beats, without anything being stopped. */
    public void offer(long version, Timing timing) {
        pace.offer(version, timing);
    }

    /** From the next beat on, beats name that as their guard. */
    public void nameGuard(String kind) {
        guardKind = kind;
    }

    /** From the next beat on, beats name the leading roles. They are asked for as the pool is; null if they are not known. */
    public void nameRoles(Supplier<NodeRoles> held) {
        roles = held;
    }

    /** Before the first beat: each beat is announced to that guard, which keeps the lease once it is armed. */
    public void announceTo(PromisingGuard promising) {
        guard = promising;
    }

    /** Before the first beat: goes on with an incarnation whose guard is armed, after the beat with that number. */
    public void resumeAfter(long lastSeq) {
        seq = lastSeq;
        resumedAfter = lastSeq;
        lease.leaveToGuard();
    }

    /** Whether an earlier process began this incarnation. */
    public boolean isResumed() {
        return resumedAfter > 0;
    }

    /** What its beats name now. */
    public Timing timing() {
        return pace.named();
    }

    /** The next beat, or why there is none any more. */
    public Beat beat() {
        if (suspended()) {
            lease.lapse(Lapsed.Reason.SUSPENDED);
            return new Beat.Over(Lapsed.Reason.SUSPENDED, "the machine was suspended: its clocks no longer agree");
        }
        // First what is quoted, then the clocks, then the sending: all that is quoted happened before sentAt.
        Map<String, Heartbeat.Seen> quoted = seen.get();
        Acked last = acked.get();
        Duration witnessSentAt = clocks.witness();
        Duration leaseSentAt = clocks.lease();
        // By that very clock: however long this thread stood still before, nothing is sent when the lease is over.
        if (!lease.maySend(leaseSentAt)) {
            return new Beat.Over(lease.lapsed(leaseSentAt), detail());
        }
        // The guests last: one that is named here was not yet reported stopped at sentAt (rule R10).
        Map<String, Long> guests = running.get();
        Pace.Settings named = pace.toName();
        GuardReport report = null;
        if (guard != null) {
            HeartbeatNotice notice =
                    new HeartbeatNotice(seq + 1, last.seq(), named.timing().lease(), PromiseTimes.of(named.timing()));
            report = guard.beforeHeartbeat(notice).orElse(null);
            if (report == null) {
                return new Beat.Withheld();
            }
        }
        seq++;
        Heartbeat beat = new Heartbeat(
                pulse.node(), pulse.topicId(), pulse.incarnation(), pulse.bootId(), seq, quoted, last.seq(),
                last.offset(), witnessSentAt, named.timing().lease(), named.timing().wd(), guardKind,
                named.version(), guests, pool.in(seq), host.in(seq), roles.get(), report);
        lease.sent(leaseSentAt, beat.lease());
        return new Beat.Send(beat, leaseSentAt);
    }

    private boolean suspended() {
        Duration before = clocksApart;
        clocksApart = clocksApart();
        return clocksApart.minus(before).compareTo(SUSPENDED) > 0;
    }

    /** How far the lease's clock is ahead of the witness's. A pause between the two readings would pass for a suspend. */
    private Duration clocksApart() {
        for (int reading = 1; ; reading++) {
            Duration leaseNow = clocks.lease();
            Duration witnessNow = clocks.witness();
            if (reading == MOST_READINGS || clocks.lease().minus(leaseNow).compareTo(ONE_MOMENT) <= 0) {
                return leaseNow.minus(witnessNow);
            }
        }
    }

    /** The log took that beat. Reads the clock first of all: what follows may take its time. */
    public void acknowledged(Beat.Send sent, long offset) {
        Duration now = clocks.lease();
        if (lease.acknowledged(sent.leaseSentAt(), sent.beat().lease(), now)) {
            // The newest by its number: after a cut of the log it may stand at a lower offset.
            acked.accumulateAndGet(
                    new Acked(sent.beat().seq(), offset), (had, got) -> got.seq() > had.seq() ? got : had);
            pace.acknowledged(sent.beat().settingsVersion(), sent.beat().wd());
        }
    }

    /** The newest beat that the log took; empty before the first. */
    public Optional<KnownBeat> newestAcknowledged() {
        Acked newest = acked.get();
        return newest.seq() == 0
                ? Optional.empty()
                : Optional.of(new KnownBeat(pulse.incarnation(), newest.seq(), newest.offset()));
    }

    /** How many beats were sent after the newest that the log took. */
    public long unacknowledged() {
        return seq - Math.max(resumedAfter, acked.get().seq());
    }

    /** Whether the guard may be fed now, or armed: opening is a pet. */
    public Feeding feed() {
        Duration now = clocks.lease();
        Lapsed.Reason reason = lease.lapsed(now);
        if (reason != null) {
            return new Feeding.Over(reason, detail());
        }
        Duration wd = pace.toFeed();
        return lease.mayFeed(now, wd) ? new Feeding.Feed(now, now.plus(lease.left(now)), wd) : new Feeding.Wait();
    }

    /** The guard has taken that feeding, or was armed with it. */
    public void fed(Feeding.Feed feeding) {
        pace.fed(feeding.wd());
        if (guard != null) {
            lease.leaveToGuard();
        }
    }

    /** Ends the lease for a reason that only others can see. */
    public void lapse(Lapsed.Reason reason) {
        lease.lapse(reason);
    }

    /** Whether the lease is held by the log's acknowledgements. */
    public boolean holdsLease() {
        return lease.isHeld(clocks.lease());
    }

    /** What is left of the lease, for metrics. */
    public Duration left() {
        return lease.left(clocks.lease());
    }

    private String detail() {
        long length = timing().lease().toMillis();
        return lease.wasGranted()
                ? "no heartbeat was acknowledged for " + length + " ms"
                : "the first heartbeat was not acknowledged within " + length + " ms";
    }
}
