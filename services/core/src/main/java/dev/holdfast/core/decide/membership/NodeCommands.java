package dev.holdfast.core.decide.membership;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.LastWriter;
import java.util.List;

/** What people ask of a node of the cluster. */
public final class NodeCommands {

    /**
     * Boot counters are counted by the thousand for each machine of a node: one that was replaced, and has booted a few
     * times without a word on the log, does not come upon a counter of its successor.
     */
    private static final long BOOTS_OF_A_MACHINE = 1_000;

    private NodeCommands() {}

    public static Answer drain(Turn turn, NodeState node) {
        if (!node.isLive()) {
            return notLive(node);
        }
        if (!node.draining()) {
            turn.decide(Rule.OPERATOR, new NodeEvent.NodeDraining(node.name(), node.incarnation()));
        }
        return Answer.yes(Reason.of("drain-begun", "draining node %s: its guests move to other nodes", node.name())
                .formerly("%s gives its guests away"));
    }

    /** Also of a node that is down: it is not to take guests when it comes back. */
    public static Answer beginMaintenance(Turn turn, NodeState node) {
        if (node.liveness() == Liveness.ABSENT) {
            return Answer.no(Reason.of(
                    "maintenance-of-absent-node",
                    "%s has never beaten: it has no guests, and takes none",
                    node.name()));
        }
        if (!node.maintenance()) {
            turn.decide(Rule.OPERATOR, new NodeEvent.MaintenanceBegun(node.name()));
        }
        return Answer.yes(Reason.of(
                "maintenance-begun",
                "node %s is in maintenance: its guests move to other nodes, and it takes none until you end that",
                node.name())
                .formerly("%s gives its guests away, and takes none until its maintenance ends"));
    }

    public static Answer endMaintenance(Turn turn, NodeState node) {
        if (!node.maintenance()) {
            return Answer.no(Reason.of("not-in-maintenance", "%s is not in maintenance", node.name()));
        }
        turn.decide(Rule.OPERATOR, new NodeEvent.MaintenanceEnded(node.name()));
        return Answer.yes(Reason.of("maintenance-ended", "node %s takes guests again", node.name())
                .formerly("%s takes guests again"));
    }

    /** A second word counts: who wanted to wait for every guest may have no time any more. */
    public static Answer shutdown(Turn turn, NodeState node, ShutdownPolicy policy) {
        if (!node.isLive()) {
            return notLive(node);
        }
        if (node.shutdown() != policy) {
            turn.decide(Rule.OPERATOR, new NodeEvent.NodeShuttingDown(node.name(), node.incarnation(), policy));
        }
        return Answer.yes(
                switch (policy) {
                    case FREEZE ->
                        Reason.of(
                                "shutdown-freeze",
                                "the guests of %s stop, and start there again when it is back",
                                node.name());
                    case MIGRATE ->
                        Reason.of(
                                "shutdown-migrate",
                                "%s gives its guests away, and waits for those that no node can take",
                                node.name());
                    case FAILOVER, CONDITIONAL ->
                        Reason.of(
                                "shutdown-failover",
                                "%s gives its guests away; those that no node can take stop, and are recovered elsewhere",
                                node.name());
                });
    }

    /**
     * Only a node of which certainly nothing runs, and not while nobody can tell what else there is. What has no other
     * copy is not given up by the way: that is a word of its own.
     */
    public static Answer replace(Turn turn, NodeState node, String machine) {
        Reason refusal = refusalToReplace(turn.state(), node, machine);
        if (refusal != null) {
            return Answer.no(refusal);
        }
        long before = node.replaced() == null ? 0 : node.replaced().boot();
        long boot = (Math.max(before, node.incarnation().boot()) / BOOTS_OF_A_MACHINE + 1)
                * BOOTS_OF_A_MACHINE;
        turn.decide(Rule.R1_INCARNATION, new NodeEvent.NodeReplaced(node.name(), node.incarnation(), machine, boot));
        return Answer.yes(Reason.of(
                "node-replaced",
                "replaced node %2$s. The old host can no longer join. Guests can run on %2$s once it has their replicas",
                machine,
                node.name(),
                boot)
                .formerly("machine %s is %s from now on, and begins as %s.1; the one before never may again. It owns no guest "
                        + "that has data before it holds a copy of it"));
    }

    /** Why that machine cannot take the node's place; null if it can. */
    public static Reason refusalToReplace(ClusterState state, NodeState node, String machine) {
        if (node.liveness() == Liveness.ABSENT) {
            return Reason.of(
                    "nothing-to-replace",
                    "%s has never beaten: nothing of it is promised, and there is nothing to replace",
                    node.name());
        }
        if (node.liveness() != Liveness.FENCED) {
            return Reason.of(
                    "replace-needs-fence",
                    "%s is %s, and only a node that is fenced can be replaced: see to it that its machine has no "
                            + "power, then 'fence confirm %1$s'",
                    node.name(),
                    node.liveness().word());
        }
        if (node.replaced() != null && node.replaced().machine().equals(machine)) {
            return Reason.of(
                    "same-machine", "machine %s is %s already; it cannot take its own place", machine, node.name());
        }
        if (state.frozen() != null) {
            return Reason.of("cluster-frozen", "the cluster is frozen: %s", state.frozen().reason());
        }
        if (state.suspended()) {
            return Reason.of(
                    "no-quorum-for-removal",
                    "less than a majority of the voters is live: what is on the disk of %s may be nowhere else",
                    node.name());
        }
        List<String> only = state.guests().values().stream()
                .filter(guest -> !guest.removing() && !guest.lossAccepted() && isOnlyOn(guest, node.name()))
                .map(GuestState::name)
                .toList();
        return only.isEmpty()
                ? refusalOfUnsaved(state, node.name())
                : Reason.of(
                        "only-copy",
                        "no other node holds a copy of %s: repair the machine, or give the data up first with 'guest "
                                + "accept-loss' or 'guest remove'",
                        String.join(", ", only));
    }

    /** A guest that was running when its host died is not named: its failover states that loss, and keeps to its limit. */
    private static Reason refusalOfUnsaved(ClusterState state, String node) {
        List<String> unsaved = state.guests().values().stream()
                .filter(guest -> guest.isAtRest()
                        || guest.isWanted() && guest.phase() instanceof GuestPhase.Idle && !guest.volumes().crashed())
                .filter(guest -> !guest.lossAccepted() && guest.hasUnsavedDataOn(node))
                .map(GuestState::name)
                .toList();
        return unsaved.isEmpty() || !state.hasRules(RulesVersion.V5)
                ? null
                : Reason.of(
                        "last-writes-unsaved",
                        "the last writes of %s are only on %s: start that node and the guest, or give them up first with "
                                + "'guest accept-loss'",
                        String.join(", ", unsaved),
                        node);
    }

    /** Whether what the guest has is on that node and nowhere else. */
    static boolean isOnlyOn(GuestState guest, String node) {
        LastWriter writer = guest.lastWriter();
        boolean elsewhere = guest.replicas().keySet().stream().anyMatch(other -> !other.equals(node))
                || writer != null && !writer.node().equals(node) && guest.liveCopies().contains(writer.node());
        boolean here = guest.replicas().containsKey(node) || guest.liveCopies().contains(node);
        return here && !elsewhere;
    }

    private static Answer notLive(NodeState node) {
        return Answer.no(Reason.of("node-state", "%s is %s", node.name(), node.liveness().word()));
    }
}
