package dev.holdfast.guard.promise;

import dev.holdfast.core.guard.Watch;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.host.clock.MachineClock;
import dev.holdfast.host.clock.WitnessClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A guard's side of rules V1 to V7: it holds the lease, asks the voters for promises, and answers the other guards. Only the guard's
 * thread calls it, with the time of the guard's lease clock.
 */
public final class PromiseExchange {
    /** Gets what arrives. */
    public interface Inbox {
        /** Is called on another thread, and must call {@link #received} on the guard's. */
        void post(Arrival arrival);
    }

    /** A verified datagram, and the way back. */
    public record Arrival(String node, Datagram datagram, Consumer<Datagram> answer) {}

    /** A socket that could not be opened is tried again so often. */
    private static final Duration CONFIGURE_AGAIN = Duration.ofSeconds(10);

    private final String node;
    private final MachineClock machine;
    private final WitnessClock witnessClock;
    private final Inbox inbox;
    private final Consumer<String> log;
    private final GivenPromises given = new GivenPromises();
    private final PeerTable peers;
    private final HeardFile heardFile;
    /** Null until the peers are set. */
    private PeerSockets sockets;

    private int needed = 1;
    private Duration configuredAt = Duration.ZERO;
    private PresentIncarnation present;
    /** Null until the present incarnation announces a heartbeat. That of an older release never does. */
    private GuardLease lease;

    private boolean paused;
    private boolean wasOnPromises;
    private Duration nextAsk = Duration.ZERO;

    public PromiseExchange(String node, Path runFolder, MachineClock machine, Inbox inbox, Consumer<String> log) {
        this.node = node;
        this.machine = machine;
        this.witnessClock = WitnessClock.startingAt(machine.read(), machine);
        this.inbox = inbox;
        this.log = log;
        this.peers = new PeerTable(node);
        this.heardFile = new HeardFile(runFolder, log);
        Duration before = witnessClock.now().minus(GivenPromises.HEARD_WITHIN);
        heardFile.read().forEach((other, ask) -> given.heard(other, ask, before));
    }

    public void setPeers(PeerList list, Duration now) throws IOException {
        if (sockets == null) {
            sockets = new PeerSockets(
                    list.cluster(),
                    node,
                    list.port(),
                    (other, datagram, answer) -> inbox.post(new Arrival(other, datagram, answer)),
                    log);
            heardFile.start();
        }
        peers.set(list);
        given.refuse(list.refused());
        needed = Math.max(1, GuardLease.promisesNeeded(peers.otherVoters().size()));
        configure(now);
    }

    public void knowPeer(String other, GuardContact contact, Duration now) {
        peers.know(other, contact);
        configure(now);
    }

    private void configure(Duration now) {
        configuredAt = now;
        if (sockets != null) {
            sockets.configure(peers.localAddresses(), peers.keys());
        }
    }

    public void begin(PresentIncarnation next) {
        present = next;
        lease = null;
        wasOnPromises = false;
        given.beginIncarnation();
    }

    /** Whether the guard holds the lease itself. Otherwise it is only a watchdog that the services feed. */
    public boolean holdsLease() {
        return lease != null;
    }

    /** Returns what that heartbeat must say. */
    public GuardReport beforeHeartbeat(HeartbeatNotice notice, Duration now) {
        lease = lease == null ? GuardLease.first(notice) : lease.beforeHeartbeat(notice, now);
        paused = false;
        Map<String, HeardGuard> heard = given.beforeHeartbeat(notice, witnessClock.now());
        if (sockets != null) {
            // Not before the peers are set: that would forget what an earlier guard has heard.
            given.keepOnly(peers.nodes());
        }
        String key = sockets == null ? null : sockets.publicKey();
        return new GuardReport(
                heard, isCovered(now), peers.report(now), key == null ? null : peers.contactToTell(key, now));
    }

    /** Changes nothing. */
    public GuardReport report(Duration now) {
        return new GuardReport(given.view(witnessClock.now()), isCovered(now), peers.report(now), null);
    }

    private boolean isCovered(Duration now) {
        return lease != null && lease.promisedEnd(needed).compareTo(now) > 0;
    }

    /** @param left the time until the guard kills; null unless it is armed */
    public PromiseStatus status(GuardReport report, Duration left, Duration now) {
        return left == null || lease == null
                ? new PromiseStatus(report, Duration.ZERO, Duration.ZERO, false)
                : new PromiseStatus(report, left, lease.unacknowledged(now), lease.isOnPromises(needed, now));
    }

    /** See {@link GuardLease#isOutdated}. */
    public boolean isOutdated(Duration left) {
        return lease != null && lease.isOutdated(left);
    }

    public void fed(Duration left, Duration wd, Duration now) {
        lease = lease.fed(left, wd, now);
    }

    /** The watch as the lease allows it now; empty if a watchdog device must not be fed. */
    public Optional<Watch.Armed> renewed(Watch.Armed armed, boolean hasDevice, Duration now) {
        return lease.renewed(armed, needed, hasDevice, now);
    }

    public void pauseAsks() {
        paused = true;
    }

    public void resumeAsks() {
        paused = false;
    }

    public Duration nextAsk() {
        return nextAsk;
    }

    /** Asks each voter on each path. Only an armed guard may call this. */
    public void ask(ServicesState services, Duration now) {
        nextAsk = now.plus(lease.times().interval());
        if (lease.isOnPromises(needed, now) != wasOnPromises) {
            wasOnPromises = !wasOnPromises;
            log.accept(
                    wasOnPromises
                            ? "no heartbeat is acknowledged: the guests run on promises"
                            : "the guests no longer run on promises");
        }
        if (paused || sockets == null) {
            return;
        }
        if (now.minus(configuredAt).compareTo(CONFIGURE_AGAIN) > 0) {
            configure(now);
        }
        Duration clock = WitnessClock.startingAt(present.clockOrigin(), machine).now();
        Ask ask = lease.ask(present.incarnation(), now, clock, services);
        for (String voter : peers.otherVoters()) {
            List<NetworkPath> paths = peers.pathsTo(voter);
            for (int path = 0; path < paths.size(); path++) {
                sockets.send(voter, paths.get(path), new Datagram(Datagram.Kind.ASK, path, ask));
            }
        }
    }

    /** @param armed whether the guard is armed now: otherwise it neither gives nor takes a promise */
    public void received(Arrival arrival, boolean armed, Duration now) {
        Datagram datagram = arrival.datagram();
        peers.received(arrival.node(), datagram, now);
        boolean counts = armed && lease != null;
        if (datagram.kind() == Datagram.Kind.ASK) {
            boolean promised = answer(arrival.node(), datagram.ask(), counts);
            arrival.answer()
                    .accept(new Datagram(
                            promised ? Datagram.Kind.YES : Datagram.Kind.NO, datagram.path(), datagram.ask()));
        } else if (datagram.kind() == Datagram.Kind.YES
                && counts
                && datagram.ask().incarnation().equals(present.incarnation())
                && peers.otherVoters().contains(arrival.node())) {
            lease = lease.promised(arrival.node(), datagram.ask());
        }
    }

    private boolean answer(String other, Ask ask, boolean mayPromise) {
        Duration now = witnessClock.now();
        given.heard(other, ask, now);
        if (ask.withoutLog()) {
            heardFile.save(given.view(now));
        }
        return mayPromise && given.asked(other, ask, now);
    }
}
