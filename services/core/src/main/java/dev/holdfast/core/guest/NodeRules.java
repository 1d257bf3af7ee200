package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.util.List;

/**
 * Where a guest may run. Whether the nodes exist is the cluster's to say, not the spec's.
 *
 * @param allowed   only these nodes; empty means all
 * @param preferred tried first, in this order; empty means no preference; each must be allowed
 * @param failback  whether a running guest moves to a preferred node that has come back; a short outage each time
 * @param leaveUnfitPool whether a running guest moves off a node whose pool is full or faulted, if another can take
 *     it; a short outage each time
 * @param together  other guests; this and the next three rules bind both sides
 * @param comeBack  whether it returns to a node that was drained
 */
public record NodeRules(List<String> allowed, List<String> preferred, boolean failback, boolean leaveUnfitPool,
        List<String> together, List<String> apart, List<String> preferTogether, List<String> preferApart, boolean comeBack)
        implements Buildable<NodeRules> {

    /** Anywhere, without preference. */
    public static final NodeRules ANY = builder().build();

    private static final int MOST = 64;

    public NodeRules {
        Checks checks = new Checks().given("allowed", allowed).given("preferred", preferred);
        checks.refuseIfAny();
        checkNames(checks, "allowed", allowed);
        checkNames(checks, "preferred", preferred);
        checks.guests("together", together).guests("apart", apart).guests("preferTogether", preferTogether).guests("preferApart", preferApart);
        for (String node : preferred) {
            checks.that(allowed.isEmpty() || allowed.contains(node), "preferred", node,
                    "must also be in allowed %s, or allowed must be empty".formatted(allowed));
        }
        checks.refuseIfAny();
        allowed = List.copyOf(allowed);
        preferred = List.copyOf(preferred);
        together = List.copyOf(together);
        apart = List.copyOf(apart);
        preferTogether = List.copyOf(preferTogether);
        preferApart = List.copyOf(preferApart);
    }

    public static RecordBuilder<NodeRules> builder() {
        return RecordBuilder.of(NodeRules.class).set(NodeRules::leaveUnfitPool, true);
    }

    /** Whether the guest may run on the node. */
    public boolean allows(String node) {
        return allowed.isEmpty() || allowed.contains(node);
    }

    /** A guest cannot run where its volume is not sent. */
    void checkAgainst(Checks checks, ReplicationPolicy replication) {
        String rule = "must also be in replication.targets %s: add it there, or remove it here".formatted(replication.targets());
        allowed.forEach(node -> checks.that(replication.isTarget(node), "nodes.allowed", node, rule));
        preferred.forEach(node -> checks.that(replication.isTarget(node), "nodes.preferred", node, rule));
    }

    static void checkNames(Checks checks, String field, List<String> nodes) {
        checks.that(nodes.size() <= MOST, field, nodes.size() + " nodes", "must name at most %d nodes".formatted(MOST));
        checks.that(nodes.stream().distinct().count() == nodes.size(), field, nodes.toString(),
                "must name each node once");
        for (int i = 0; i < nodes.size(); i++) {
            checks.name("%s[%d]".formatted(field, i), nodes.get(i));
        }
    }
}
