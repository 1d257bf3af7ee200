package dev.holdfast.heartbeat;

import dev.holdfast.core.agent.Beating;
import dev.holdfast.core.agent.Feeder;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.Pulse;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.lease.ChainedLease;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.Watchdog;
import dev.holdfast.host.clock.LeaseClock;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.TopicWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation's heart: beats, holds the lease, feeds the guard, and stops for good at the first lapse (rules R2
 * to R5). A heart is never used twice.
 */
public final class Heart implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Heart.class);

    private static final Duration LOOK = Duration.ofMillis(250);

    /** Hears what becomes of a heart. */
    public interface Listener {

        /** The guard is armed: guests may be started from now on. */
        void armed();

        /**
         * The log acknowledged a beat. Called on the producer's thread, on which all acknowledgements wait: it must
         * not block.
         *
         * @param took since it was sent, on the lease clock
         */
        void acknowledged(Duration took);

        /** It is over; called once. */
        void lapsed(Lapsed.Reason reason, String detail);
    }

    private final Pulse pulse;
    private final LeaseClock leaseClock;
    private final TopicWriter<NodeMessage> log;
    private final Watchdog guard;
    private final Listener listener;

    private final Supplier<Optional<Path>> hangingDisk;
    private final Beating beating;
    private final Feeder feeder;
    private final AtomicBoolean over = new AtomicBoolean();
    private final Ticks beats;
    private final Ticks feeds;
    /** Null for a guard of an older release. */
    private volatile Announcer announcer;
    /** When the lease ends and when the guard kills, on the lease clock: for readers that must never hold the heart up. */
    private volatile Duration leaseEnd = Duration.ZERO;

    private volatile Duration guardEnd = Duration.ZERO;
    /** Of the settings that beats name; changed by the beating thread alone. */
    private long settingsVersion;
    /** The folder for whose disk beats are held back, null if none are; changed by the beating thread alone. */
    private Path silent;

    /**
     * @param timing of the settings that the pulse names
     * @param running guests that run or may be starting here, with the epoch of each; asked at every beat
     * @param pool what was last found of the pool of volumes, null if there is none; asked at every beat, so it must
     *     answer from memory and must not throw
     * @param host what this node has for virtual machines, null while that is not known; asked as the pool is
     * @param hangingDisk the folder whose disk has not answered for longer than that, if guests here need it; asked as the pool
     *     is
     * @param log a writer whose producer gives a record up within the lease
     */
    public Heart(
            Pulse pulse,
            Timing timing,
            LeaseClock leaseClock,
            WitnessClock witnessClock,
            SeenBeats seen,
            Supplier<Map<String, Long>> running,
            Supplier<PoolHealth> pool,
            Supplier<MachineHost> host,
            Supplier<Optional<Path>> hangingDisk,
            TopicWriter<NodeMessage> log,
            Watchdog guard,
            Listener listener) {
        this.pulse = pulse;
        this.leaseClock = leaseClock;
        this.hangingDisk = hangingDisk;
        this.log = log;
        this.guard = guard;
        this.listener = listener;
        this.beating = new Beating(
                pulse, timing, new ChainedLease(), new MachineClocks(leaseClock, witnessClock), seen::now, running,
                pool, host);
        this.feeder = new Feeder(beating, new FedGuard());
        this.settingsVersion = pulse.settingsVersion();
        this.beats = new Ticks("beat", () -> beating.timing().beat(), this::beat);
        this.feeds = new Ticks("feed", this::feedInterval, this::feed);
    }

    private record MachineClocks(LeaseClock leaseClock, WitnessClock witnessClock) implements Beating.Clocks {

        @Override
        public Duration lease() {
            return leaseClock.now();
        }

        @Override
        public Duration witness() {
            return witnessClock.now();
        }
    }

    /** Before it begins: its guard holds the lease, and hears of each beat first. */
    public void announceTo(Announcer promising) {
        announcer = promising;
        beating.announceTo(promising);
    }

    /** Before it begins: goes on with an incarnation whose guard is armed, after the beat with that number. */
    public void resumeAfter(long lastSeq) {
        beating.resumeAfter(lastSeq);
    }

    /** Sends the first beat and goes on from there. */
    public void begin() {
        beats.begin();
        feeds.begin();
    }

    /** Sends the next beat now instead of when it is due. It is a beat like any other. Does not block. */
    public void beatEarly() {
        beats.early();
    }

    /** Newer settings are in force: taken on while guests run, as soon as that is safe. */
    public void take(long version, Timing timing) {
        beating.offer(version, timing);
    }

    /** From the next beat on, which is sent now, beats name that as their guard. */
    public void nameGuard(String kind) {
        beating.nameGuard(kind);
        beats.early();
    }

    /** From the next beat on, beats name the leading roles; asked as the pool is. */
    public void nameRoles(Supplier<NodeRoles> held) {
        beating.nameRoles(held);
    }

    private Duration feedInterval() {
        // Until armed, look often: the first grant should not wait for a whole interval.
        Duration feed = beating.timing().feed();
        return feed.compareTo(LOOK) < 0 ? feed : LOOK;
    }

    /** Whether guests may be started: the lease is held and the guard armed. */
    public boolean mayStartGuests() {
        return feeder.mayStartGuests();
    }

    /** Whether the lease is held. */
    public boolean holdsLease() {
        return beating.holdsLease();
    }

    /** The newest beat that the log took; empty before the first. */
    public Optional<KnownBeat> newestAcknowledged() {
        return beating.newestAcknowledged();
    }

    public long unacknowledged() {
        return beating.unacknowledged();
    }

    /**
     * What is left of the lease, as of the last beat or acknowledgement: zero if it is not held. Takes no lock, so
     * that whoever asks cannot keep a beat waiting.
     */
    public Duration leaseMargin() {
        return margin(leaseEnd);
    }

    /** What is left until the guard kills all guests unless it is fed again: zero if it is not armed. Takes no lock. */
    public Duration guardMargin() {
        return margin(guardEnd);
    }

    private Duration margin(Duration end) {
        Duration left = end.minus(leaseClock.now());
        return over.get() || left.isNegative() ? Duration.ZERO : left;
    }

    private void noteLease() {
        leaseEnd = beating.holdsLease() ? leaseClock.now().plus(beating.left()) : Duration.ZERO;
    }

    /** Ends this incarnation for a reason that only others can see. */
    public void lapse(Lapsed.Reason reason, String detail) {
        beating.lapse(reason);
        end(reason, detail);
    }

    /** One tick of the thread that sends heartbeats. */
    void beat() {
        if (isHeldBack()) {
            if (announcer != null) {
                announcer.pause();
            }
            return;
        }
        switch (beating.beat()) {
            case Beating.Beat.Send send -> {
                log.send(pulse.node(), send.beat(), (metadata, failure) -> onAck(send, metadata, failure));
                noteLease();
                noteSettings(send.beat());
            }
            case Beating.Beat.Withheld() -> { }
            case Beating.Beat.Over(Lapsed.Reason reason, String detail) -> end(reason, detail);
        }
    }

    /**
     * While the disk of its volumes hangs, this node can neither stop nor start a guest: it renews nothing, so that the others
     * may have them. The lease itself ends as ever.
     */
    private boolean isHeldBack() {
        Path now = hangingDisk.get().orElse(null);
        if (now != null && silent == null) {
            LOG.warn("The disk of {} does not respond. This node sends no heartbeats until it does.", now);
        } else if (now == null && silent != null) {
            LOG.info("The disk of {} responds again. Heartbeats resume.", silent);
        }
        silent = now;
        return now != null;
    }

    private void noteSettings(Heartbeat beat) {
        if (beat.settingsVersion() != settingsVersion) {
            settingsVersion = beat.settingsVersion();
            LOG.info("Heartbeats now use settings v{}: lease {}, watchdog {}", settingsVersion, beat.lease(), beat.wd());
        }
    }

    /** Runs on the producer's thread. */
    private void onAck(Beating.Beat.Send sent, RecordMetadata metadata, Exception failure) {
        if (failure != null) {
            LOG.debug("A heartbeat was not acknowledged: {}", failure.toString());
            return;
        }
        beating.acknowledged(sent, metadata.offset());
        noteLease();
        listener.acknowledged(leaseClock.now().minus(sent.leaseSentAt()));
    }

    /** One tick of the thread that feeds the guard. */
    void feed() {
        switch (beating.feed()) {
            case Beating.Feeding.Feed feeding -> feed(feeding);
            case Beating.Feeding.Wait() -> { }
            case Beating.Feeding.Over(Lapsed.Reason reason, String detail) -> end(reason, detail);
        }
    }

    private void feed(Beating.Feeding.Feed feeding) {
        if (feeder.feed(feeding)) {
            listener.armed();
        }
    }

    private final class FedGuard implements Feeder.Guard {

        @Override
        public boolean arm(Beating.Feeding.Feed feeding) {
            return isAccepted(feeding, guard.arm(pulse.incarnation(), leaseClock.until(feeding.until()), feeding.wd()));
        }

        @Override
        public boolean feed(Beating.Feeding.Feed feeding) {
            return isAccepted(feeding, guard.feed(pulse.incarnation(), leaseClock.until(feeding.until()), feeding.wd()));
        }

        private boolean isAccepted(Beating.Feeding.Feed feeding, Answer<Duration> answer) {
            if (!(answer instanceof Answer.Given<Duration> given)) {
                reportRefusal(answer);
                return false;
            }
            guardEnd = feeding.now().plus(given.value());
            return true;
        }
    }

    private static void reportRefusal(Answer<Duration> answer) {
        if (answer instanceof Answer.Refused<Duration> refused) {
            LOG.warn("Cannot feed the guard's watchdog: {} ({})", refused.detail(), refused.reason());
        }
    }

    private void end(Lapsed.Reason reason, String detail) {
        if (over.compareAndSet(false, true)) {
            beats.end();
            feeds.end();
            listener.lapsed(reason, detail);
        }
    }

    /** Stops without a word on the log; the lease runs out by itself. */
    @Override
    public void close() {
        over.set(true);
        beats.endNow();
        feeds.endNow();
    }
}
