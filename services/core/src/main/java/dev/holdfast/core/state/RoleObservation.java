package dev.holdfast.core.state;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.roles.GapState;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleState;
import java.time.Duration;

/** What a heartbeat makes known of the leading roles, and of how long its node waited for the log. Soft state. */
public final class RoleObservation {

    /** A voter that the log did not acknowledge for longer was without a quorum: no lease is meant to outlast that. */
    private static final Duration LONGEST_FAILOVER = Duration.ofSeconds(30);

    private RoleObservation() {}

    /**
     * After a heartbeat was accepted. Nothing changes for a node whose heartbeats never named its roles.
     *
     * @param before its node before it
     */
    public static ClusterState beat(ClusterState state, NodeState before, Heartbeat beat) {
        if (beat.roles() == null && before.roles() == null || !state.isVoter(beat.node())) {
            return state;
        }
        Duration now = state.clock().now();
        boolean joins = !beat.incarnation().equals(before.incarnation());
        boolean disturbed = joins || isDisturbed(before, beat);
        RoleState known = before.roles() == null ? RoleState.first(now) : before.roles();
        RoleState heard = known.heard(beat.roles() == null ? NodeRoles.NONE : beat.roles(), disturbed, now)
                .withGaps(known.gaps().heard(beat.ackedSeq(), beat.sentAt(), joins, now));
        ClusterState next = state.withNode(state.node(beat.node()).withRoles(heard));
        for (String voter : state.settings().voters()) {
            NodeState other = state.node(voter);
            boolean mayBeLost = other.liveness() == Liveness.LIVE || other.liveness() == Liveness.SUSPECT;
            if (mayBeLost && other.roles() != null && before.roles() != null && !voter.equals(beat.node())) {
                GapState gaps = other.roles().gaps();
                next = gaps(
                        next,
                        voter,
                        joins ? afterJoin(gaps, before, beat) : afterWait(state, gaps, known.gaps(), beat));
            }
        }
        return next;
    }

    private static boolean isDisturbed(NodeState before, Heartbeat beat) {
        return !before.isLive()
                || before.closed() != null
                || before.running().size() != beat.running().size();
    }

    /** The state with those gaps of a node that has named its roles. */
    public static ClusterState gaps(ClusterState state, String name, GapState gaps) {
        NodeState node = state.node(name);
        return gaps == node.roles().gaps()
                ? state
                : state.withNode(node.withRoles(node.roles().withGaps(gaps)));
    }

    /** Heartbeats that are written into a stall all quote the same acknowledgement; the first with a newer one ends the wait. */
    private static GapState afterWait(ClusterState state, GapState subject, GapState witness, Heartbeat beat) {
        Duration waited = beat.sentAt().minus(witness.ackedAt());
        boolean wasResumed = beat.ackedSeq() < witness.ackedSeq();
        boolean wasWithoutQuorum = subject.announcedUntil() == null && waited.compareTo(LONGEST_FAILOVER) > 0;
        if ((wasResumed || wasWithoutQuorum) && state.hasRules(RulesVersion.V4)) {
            return subject.spoilt();
        }
        return beat.ackedSeq() > witness.ackedSeq() ? subject.othersWaited(waited) : subject;
    }

    /** A witness that lost its lease in the gap shows that the gap was at least as long. One that was stopped or off shows nothing. */
    private static GapState afterJoin(GapState subject, NodeState before, Heartbeat beat) {
        Duration away = beat.sentAt().minus(before.roles().gaps().ackedAt());
        boolean lostLease = beat.bootId().equals(before.bootId())
                && before.mayRunWhatItNames()
                && away.compareTo(beat.lease()) >= 0;
        boolean isFailover = subject.announcedUntil() != null || away.compareTo(LONGEST_FAILOVER) <= 0;
        return lostLease && isFailover ? subject.othersWaited(beat.lease()) : subject.spoilt();
    }
}
