package dev.holdfast.core.decide.storage;

import dev.holdfast.core.message.ReplicaReport.SnapshotTaken;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;

/** A snapshot that lacks files gets no name: a rollback to it would lose them. */
public final class IncompleteSnapshots {
    private IncompleteSnapshots() {}

    /** Whether the request that this snapshot answers has to fail. The report's {@code hookFailure} then names the files. */
    public static boolean isRefused(ClusterState state, SnapshotTaken taken) {
        return state.hasRules(RulesVersion.V4)
                && taken.hookFailure() != null
                && taken.hookFailure().startsWith(SnapshotTaken.NOT_COPIED);
    }
}
