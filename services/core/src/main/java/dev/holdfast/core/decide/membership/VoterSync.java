package dev.holdfast.core.decide.membership;

import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;

/** A voter beats before its copy of the log has caught up. If another is taken away then, the log stands still. */
public final class VoterSync {

    private VoterSync() {}

    /** Why that node must not be taken away yet; null if it may. A voter that never named its roles is not judged. */
    public static Reason whyNeeded(ClusterState state, String node) {
        return state.settings().voters().stream()
                .map(state::node)
                .filter(voter -> !voter.name().equals(node)
                        && voter.roles() != null
                        && !voter.roles().held().inSync())
                .findFirst()
                .map(voter -> Reason.of("log-not-in-sync", "the log on %s is not in sync", voter.name()))
                .orElse(null);
    }
}
