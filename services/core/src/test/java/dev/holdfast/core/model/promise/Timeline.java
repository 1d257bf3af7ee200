package dev.holdfast.core.model.promise;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the rules are good for: three voters with real times, and nothing late but for one fault. In each beat x asks, and then all
 * write their heartbeats. A second decision maker reads the same heartbeats as release 0.3 would have written them.
 */
final class Timeline {
    private static final int BEATS_BEFORE = 4;

    /** It comes just after an ask of x, and before the heartbeat that would follow. */
    enum Trouble {
        X_DIES,
        X_LOSES_THE_LOG,
        THE_LOG_STALLS,
        THE_LOG_STALLS_WITH_A_WITNESS_DEAD
    }

    /** Times count from the last heartbeat before the trouble, and are null for never. */
    record End(Duration killed, Duration fenced, Duration fencedWithoutPromises) {}

    private final class Node {
        private final String name;
        private GivenPromises given = GivenPromises.NONE;
        private long seq;
        private long ackedSeq;
        private long ackedOffset = -1;

        Node(String name) {
            this.name = name;
        }

        HeartbeatNotice notice() {
            return new HeartbeatNotice(++seq, ackedSeq, timing.lease(), rules.times(timing));
        }

        void write(Map<String, Heartbeat.Seen> seen, GuardReport report) {
            Heartbeat beat = new Heartbeat(
                    name,
                    "topic",
                    Reader.X_AT_FIRST,
                    "boot",
                    seq,
                    seen,
                    ackedSeq,
                    ackedOffset,
                    now,
                    timing.lease(),
                    timing.wd(),
                    "process",
                    Reader.FIRST_VERSION,
                    Map.of(),
                    null);
            state = rules.decide(state, beat.with(report));
            withoutPromises = Reader.decide(withoutPromises, beat.with(configured.lease(), configured.wd()));
            ackedSeq = seq;
            ackedOffset = state.logOffset();
        }
    }

    private final Rules rules;
    private final Timing configured;
    private final Timing timing;
    private final Node x = new Node(Reader.X);
    private final List<Node> witnesses = List.of(new Node("a"), new Node("b"));
    private ClusterState state;
    private ClusterState withoutPromises;
    private GuardLease lease;
    private Heartbeat.Seen newestOfX;
    private Duration now = Duration.ofSeconds(1);
    private Duration killed;
    private Duration fenced;
    private Duration fencedWithoutPromises;

    Timeline(Timing configured, Rules rules) {
        this.rules = rules;
        this.configured = configured;
        this.timing = rules.timing(configured);
        this.state = Reader.cluster(configured, witnesses.size(), true);
        this.withoutPromises = state;
    }

    /** The trouble lasts so long. A stall is followed by the time T in which all is well. */
    End play(Trouble trouble, Duration length) {
        heartbeats(true, witnesses, true);
        for (int beat = 0; beat < BEATS_BEFORE; beat++) {
            beat(witnesses, true, true, now);
        }
        Duration began = now;
        boolean stalls = trouble == Trouble.THE_LOG_STALLS || trouble == Trouble.THE_LOG_STALLS_WITH_A_WITNESS_DEAD;
        List<Node> alive = trouble == Trouble.THE_LOG_STALLS_WITH_A_WITNESS_DEAD ? witnesses.subList(0, 1) : witnesses;
        while (now.minus(began).compareTo(length) < 0) {
            beat(alive, false, !stalls, began);
            if (trouble == Trouble.X_DIES && killed == null) {
                killed = now.minus(began);
            }
        }
        while (stalls && now.minus(began).compareTo(length.plus(configured.silenceUntilFenced())) < 0) {
            beat(alive, true, true, began);
        }
        return new End(killed, fenced, fencedWithoutPromises);
    }

    private void beat(List<Node> alive, boolean logTakesX, boolean logMoves, Duration began) {
        now = now.plus(timing.beat());
        Duration end = lease.end(rules.needed(witnesses.size()));
        if (killed == null && end.compareTo(now) <= 0) {
            killed = end.minus(began);
        }
        if (killed == null) {
            Ask ask = lease.ask(Reader.X_AT_FIRST, now, now, ServicesState.RUNNING);
            for (Node witness : alive) {
                witness.given =
                        witness.given.refusing(rules.isRefused(state.node(Reader.X)) ? Set.of(Reader.X) : Set.of());
                witness.given = witness.given.asked(Reader.X, ask, now);
                lease = witness.given.promises(Reader.X, ask) ? lease.promised(witness.name, ask) : lease;
            }
        }
        heartbeats(logTakesX && killed == null, alive, logMoves);
        fenced = fenced == null && isFenced(state) ? now.minus(began) : fenced;
        fencedWithoutPromises =
                fencedWithoutPromises == null && isFenced(withoutPromises) ? now.minus(began) : fencedWithoutPromises;
    }

    private void heartbeats(boolean logTakesX, List<Node> alive, boolean logMoves) {
        HeartbeatNotice notice = x.notice();
        lease = lease == null ? GuardLease.first(notice) : lease.beforeHeartbeat(notice, now);
        if (logTakesX) {
            x.write(Map.of(), Reader.report(Map.of()));
            lease = lease.fed(timing.lease(), timing.wd(), now);
            newestOfX = new Heartbeat.Seen(Reader.X_AT_FIRST, x.seq, x.ackedOffset, now);
        }
        for (Node witness : alive) {
            witness.given = witness.given.beforeHeartbeat(witness.notice(), now);
            GuardReport report = Reader.report(witness.given.view(now));
            if (logMoves) {
                witness.write(Map.of(Reader.X, newestOfX), report);
            }
        }
    }

    private static boolean isFenced(ClusterState known) {
        return !known.node(Reader.X).isCurrent(Reader.X_AT_FIRST);
    }
}
