package dev.holdfast.core.promise;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** All that one guard has promised, and what it has heard of those who ask. Times are on its witness clock. */
public final class GivenPromises {
    /** A guard that has not asked for so long has missed two asks or more. */
    public static final Duration HEARD_WITHIN = Duration.ofMillis(1250);

    private static final Duration LONGEST_UNHEARD = Duration.ofHours(1);
    /** With more unacknowledged heartbeats a release would fence nobody, and could not be taken back. */
    private static final long MOST_UNACKNOWLEDGED = 20;

    private record Peer(Promise promise, Ask ask, Duration heardAt) {
        Peer with(Promise next) {
            return new Peer(next, ask, heardAt);
        }
    }

    private final Map<String, Peer> peers = new TreeMap<>();
    private Set<String> refused = Set.of();
    private long ackedSeq;

    /** Those nodes get no further promise (rule V7). What was promised is kept. */
    public void refuse(Set<String> nodes) {
        refused = Set.copyOf(nodes);
    }

    /** Forgets the nodes that have left the cluster, once they are released. */
    public void keepOnly(Set<String> nodes) {
        peers.entrySet()
                .removeIf(peer -> !nodes.contains(peer.getKey())
                        && peer.getValue().promise().equals(Promise.NONE));
    }

    public void beginIncarnation() {
        ackedSeq = 0;
        peers.replaceAll((_, peer) -> peer.with(peer.promise().inNewIncarnation()));
    }

    /** Takes note of an ask that gets no promise, such as one that an earlier guard of this host heard. */
    public void heard(String node, Ask ask, Duration now) {
        Peer known = peers.get(node);
        boolean late = known != null
                && known.ask().incarnation().equals(ask.incarnation())
                && known.ask().clock().compareTo(ask.clock()) > 0;
        peers.put(node, new Peer(known == null ? Promise.NONE : known.promise(), late ? known.ask() : ask, now));
    }

    /** Returns whether the answer is "yes". Only an armed guard may call this (rule V6). */
    public boolean asked(String node, Ask ask, Duration now) {
        heard(node, ask, now);
        if (refused.contains(node)) {
            return false;
        }
        Peer peer = peers.get(node);
        Promise promise = peer.promise().asked(ask.duration(), now);
        peers.put(node, peer.with(promise));
        return promise.confirmed();
    }

    /** Releases the nodes whose promise is over, and returns what the heartbeat says of all. */
    public Map<String, HeardGuard> beforeHeartbeat(HeartbeatNotice notice, Duration now) {
        ackedSeq = Math.max(ackedSeq, notice.ackedSeq());
        if (notice.seq() - ackedSeq <= MOST_UNACKNOWLEDGED) {
            peers.replaceAll((_, peer) -> peer.with(peer.promise().beforeHeartbeat(notice.seq(), ackedSeq, now)));
        }
        return view(now);
    }

    /** Changes nothing. */
    public Map<String, HeardGuard> view(Duration now) {
        Map<String, HeardGuard> view = new TreeMap<>();
        peers.forEach((node, peer) -> view.put(node, view(peer, now)));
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
