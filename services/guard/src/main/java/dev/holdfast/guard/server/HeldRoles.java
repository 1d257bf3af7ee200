package dev.holdfast.guard.server;

import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.guard.protocol.Request;
import java.time.Duration;

/** The leading roles of this node, as its broker and its quorum service have named them, for its heartbeats. */
final class HeldRoles {

    private record Named(Connection by, NodeRoles roles, Duration at) {
        boolean counts(Duration now) {
            return roles != null && now.minus(at).compareTo(Request.HoldRoles.COUNT_FOR) < 0;
        }
    }

    private static final Named NOTHING = new Named(null, null, Duration.ZERO);

    private Named broker = NOTHING;
    private Named quorum = NOTHING;

    void name(Connection peer, NodeRoles roles, Duration now) {
        if (peer.role().equals("broker")) {
            broker = new Named(peer, roles, now);
        } else if (peer.role().equals("quorum")) {
            quorum = new Named(peer, roles, now);
        }
    }

    void closed(Connection peer) {
        broker = broker.by() == peer ? NOTHING : broker;
        quorum = quorum.by() == peer ? NOTHING : quorum;
    }

    /** Null unless both have spoken lately. */
    NodeRoles at(Duration now) {
        if (!broker.counts(now) || !quorum.counts(now)) {
            return null;
        }
        NodeRoles log = broker.roles();
        NodeRoles decisions = quorum.roles();
        return new NodeRoles(log.controller(), log.leadsLog(), decisions.decides(), log.inSync() && decisions.inSync());
    }
}
