package dev.holdfast.operations.guest;

import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.view.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a person must know who gives the name of a removed guest to other data.
 *
 * @param areReplicasKept false in a cluster that still has the rules of an older release
 */
public record RemovedGuest(String name, EarlierData data, boolean areReplicasKept) {
    private static final String IN_THE_WAY =
            "Node %2$s may still have the volume of the removed guest %1$s, and a new guest cannot have its first start there."
                    + " If it waits for that, move the volume away on %2$s, or leave %2$s out of nodes.allowed until it has run.";

    /** Empty if no such guest has left anything, or the journal does not say. The nodes keep its replicas in either case. */
    public static Optional<RemovedGuest> find(OperationContext context, String name, ClusterState state) {
        try {
            return LeftData.of(name, state, context.access(), context::journal)
                    .map(left -> new RemovedGuest(name, left.data(), state.hasRules(RulesVersion.V4)));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }

    /** @param other the data that gets the name, as {@code this backup} */
    public List<String> warnings(String other) {
        List<String> warnings = new ArrayList<>();
        if (!data.copies().isEmpty()) {
            String fate = areReplicasKept
                    ? "They are kept as branches; see './holdfast replicas %1$s'."
                    : "They are REPLACED, because the cluster is not fully upgraded; see './holdfast schemas register'.";
            warnings.add(("The removed guest %1$s left replicas on %2$s. They are newer than %3$s if it has run since. "
                            + fate
                            + " To go on with them instead, use './holdfast guest add' while no guest %1$s exists.")
                    .formatted(name, String.join(", ", data.copies().keySet()), other));
        }
        warnings.addAll(inTheWay());
        return warnings;
    }

    /** The live volumes that it left: a first start on such a node is refused. */
    public List<String> inTheWay() {
        return data.liveCopies().stream()
                .map(node -> IN_THE_WAY.formatted(name, node))
                .toList();
    }
}
