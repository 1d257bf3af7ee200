package dev.holdfast.core.promise;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** All that one guard has promised, and what it has heard of those who ask. It is immutable. Times are on its witness clock. */
public final class GivenPromises {
    public static final GivenPromises NONE = new GivenPromises(Map.of(), Set.of(), 0);

    /** A guard that has not asked for so long has missed two asks or more. */
    public static final Duration HEARD_WITHIN = Duration.ofMillis(1250);

    /** More than the longest lease, watchdog time and margin need. A longer promise would keep a dead node from being fenced. */
    static final Duration LONGEST_PROMISE = Duration.ofMinutes(10);

    private static final Duration LONGEST_UNHEARD = Duration.ofHours(1);
    /** With more unacknowledged heartbeats a release would fence nobody, and could not be taken back. */
    private static final long MOST_UNACKNOWLEDGED = 20;

    /** @param told the ask that came with {@code serving}; both are null if there is none */
    private record Peer(Promise promise, Ask ask, Duration heardAt, Ask told, ServingRuns serving) {
        Peer with(Promise next) {
            return new Peer(next, ask, heardAt, told, serving);
        }
    }

    private final Map<String, Peer> peers;
    private final Set<String> refused;
    private final long ackedSeq;

    private GivenPromises(Map<String, Peer> peers, Set<String> refused, long ackedSeq) {
        this.peers = peers;
        this.refused = refused;
        this.ackedSeq = ackedSeq;
    }

    /** Those nodes get no further promise (rule V7). What was promised is kept. */
    public GivenPromises refusing(Set<String> nodes) {
        return new GivenPromises(peers, Set.copyOf(nodes), ackedSeq);
    }

    /** Forgets the nodes that have left the cluster, once they are released. */
    public GivenPromises keepingOnly(Set<String> nodes) {
        Map<String, Peer> kept = new TreeMap<>(peers);
        kept.entrySet()
                .removeIf(peer -> !nodes.contains(peer.getKey())
                        && peer.getValue().promise().equals(Promise.NONE));
        return new GivenPromises(kept, refused, ackedSeq);
    }

    public GivenPromises inNewIncarnation() {
        return new GivenPromises(changed(Promise::inNewIncarnation), refused, 0);
    }

    /** Takes note of an ask that gets no promise, such as one that an earlier guard of this host heard. */
    public GivenPromises heard(String node, Ask ask, Duration now) {
        return with(node, peerAfter(node, ask, now));
    }

    /** Only an armed guard may call this (rule V6). {@link #promises} then has the answer. */
    public GivenPromises asked(String node, Ask ask, Duration now) {
        Peer peer = peerAfter(node, ask, now);
        return with(node, isRefused(node, ask) ? peer : peer.with(peer.promise().asked(ask.duration(), now)));
    }

    /** Whether the answer to the ask that the node has just sent is "yes". */
    public boolean promises(String node, Ask ask) {
        Peer peer = peers.get(node);
        return peer != null && peer.promise().confirmed() && !isRefused(node, ask);
    }

    /** An ask for too long is not shortened, because the node would count on all of it. */
    private boolean isRefused(String node, Ask ask) {
        return refused.contains(node) || ask.duration().compareTo(LONGEST_PROMISE) > 0;
    }

    /** Releases the nodes whose promise is over. {@link #view} then has what the heartbeat says of all. */
    public GivenPromises beforeHeartbeat(HeartbeatNotice notice, Duration now) {
        long acked = Math.max(ackedSeq, notice.ackedSeq());
        boolean mayRelease = notice.seq() - acked <= MOST_UNACKNOWLEDGED;
        return new GivenPromises(
                mayRelease ? changed(promise -> promise.beforeHeartbeat(notice.seq(), acked, now)) : peers,
                refused,
                acked);
    }

    private Peer peerAfter(String node, Ask ask, Duration now) {
        Peer known = peers.get(node);
        if (known == null) {
            return new Peer(Promise.NONE, ask, now, null, null);
        }
        boolean isLate = known.ask().incarnation().equals(ask.incarnation())
                && known.ask().clock().compareTo(ask.clock()) > 0;
        Ask newest = isLate ? known.ask() : ask;
        return stillHolds(known.told(), newest)
                ? new Peer(known.promise(), newest, now, known.told(), known.serving())
                : new Peer(known.promise(), newest, now, null, null);
    }

    /** What a guard has said of its guests counts until its node sends heartbeats again, also if later datagrams are lost. */
    private static boolean stillHolds(Ask told, Ask newest) {
        return told != null
                && told.incarnation().equals(newest.incarnation())
                && (newest.withoutLog()
                        || newest.services() != ServicesState.RUNNING
                        || newest.sentAt().minus(told.sentAt()).compareTo(HEARD_WITHIN) < 0);
    }

    /** Takes note of what a guard says of its guests beside that ask. */
    public GivenPromises told(String node, Ask ask, ServingRuns serving, Duration now) {
        Peer peer = peerAfter(node, ask, now);
        boolean isLate = peer.told() != null && peer.told().sentAt().compareTo(ask.sentAt()) > 0;
        return with(node, isLate ? peer : new Peer(peer.promise(), peer.ask(), now, ask, serving));
    }

    private GivenPromises with(String node, Peer peer) {
        Map<String, Peer> next = new TreeMap<>(peers);
        next.put(node, peer);
        return new GivenPromises(next, refused, ackedSeq);
    }

    private Map<String, Peer> changed(UnaryOperator<Promise> change) {
        Map<String, Peer> next = new TreeMap<>(peers);
        next.replaceAll((_, peer) -> peer.with(change.apply(peer.promise())));
        return next;
    }

    public Map<String, HeardGuard> view(Duration now) {
        Map<String, HeardGuard> view = new TreeMap<>();
        peers.forEach((node, peer) -> view.put(node, view(peer, now).withGuests(peer.serving(), List.of())));
        return view;
    }

    private static HeardGuard view(Peer peer, Duration now) {
        Duration silence = now.minus(peer.heardAt());
        Duration unheard = silence.compareTo(HEARD_WITHIN) < 0
                ? Duration.ZERO
                : Collections.min(List.of(silence.truncatedTo(ChronoUnit.MILLIS), LONGEST_UNHEARD));
        Promise promise = peer.promise();
        boolean promised = promise.isNamed() || !promise.isOver(now);
        Ask ask = peer.ask();
        return promised && unheard.isZero() && !ask.withoutLog()
                ? new HeardGuard(true, unheard, ask.services(), null, null)
                : new HeardGuard(promised, unheard, ask.services(), ask.incarnation(), ask.clock());
    }
}
