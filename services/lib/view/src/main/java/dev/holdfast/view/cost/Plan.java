package dev.holdfast.view.cost;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.ShutdownPolicy;
import java.util.Collection;
import java.util.Set;

/**
 * An act that a person intends.
 *
 * @param request what is asked of the cluster; null if nothing is
 * @param effect what it does to the nodes
 * @param meant the ways in which the act itself says that guests may end
 */
public record Plan(OperatorCommand.Request request, Effect effect, Set<String> nodes, Set<Ending> meant) {

    private static final Set<Ending> ALL = Set.of(Ending.values());
    private static final Set<Ending> ITS_OWN = Set.of(Ending.NO_NODE, Ending.WITH_NODE);

    /** What an act does to its nodes. */
    public enum Effect {
        /** Nothing. */
        NONE,
        /** They take no guests, and still vote. */
        CLOSE,
        /** They are lost for a while, but only after all guests have left. */
        TEST,
        /** They stop in order. A guest that is still there waits for its node. */
        STOP,
        /** They are lost at once, and their guests fail over. */
        CUT,
        /** They are off already, and their replicas are given up. */
        FORGET;

        boolean takesVotes() {
            return this == TEST || this == STOP || this == CUT;
        }
    }

    /** Why a guest ends. */
    public enum Ending {
        /** It stops for a move or a failover, and no node can start it. */
        NO_NODE,
        /** It does not leave a node that stops. */
        WITH_NODE,
        /** Too few voters are left for its lease. */
        QUORUM
    }

    public Plan {
        nodes = Set.copyOf(nodes);
        meant = Set.copyOf(meant);
    }

    /** A request to the cluster, and nothing else. A drain does not stop its node, so it only warns of that. */
    public static Plan of(OperatorCommand.Request request) {
        Set<String> node = Set.of(request.target());
        return switch (request) {
            case OperatorCommand.BeginMaintenance _, OperatorCommand.DrainNode _ ->
                new Plan(request, Effect.CLOSE, node, Set.of());
            case OperatorCommand.ShutdownNode drain ->
                new Plan(
                        request,
                        Effect.STOP,
                        node,
                        drain.policy() == ShutdownPolicy.MIGRATE ? Set.of(Ending.WITH_NODE, Ending.QUORUM) : ALL);
            case OperatorCommand.TestFencing _, OperatorCommand.TestWatchdog _ ->
                new Plan(request, Effect.TEST, node, Set.of());
            case OperatorCommand.CutPower _ -> new Plan(request, Effect.CUT, node, ITS_OWN);
            case OperatorCommand.DrillNode _ -> new Plan(request, Effect.CUT, node, Set.of());
            case OperatorCommand.ReplaceNode _ -> new Plan(request, Effect.FORGET, node, ALL);
            default -> new Plan(request, Effect.NONE, Set.of(), ALL);
        };
    }

    /** Drains a node and stops it. */
    public static Plan stop(OperatorCommand.ShutdownNode drain) {
        Set<Ending> meant = switch (drain.policy().resolved(drain.reboot())) {
            case MIGRATE -> Set.of();
            case FAILOVER, CONDITIONAL -> ITS_OWN;
            case FREEZE -> ALL;
        };
        return new Plan(drain, Effect.STOP, Set.of(drain.node()), meant);
    }

    /** Drains a node and restarts it, as a step of something else: nobody has chosen the policy. */
    public static Plan restart(OperatorCommand.ShutdownNode drain) {
        return new Plan(drain, Effect.STOP, Set.of(drain.node()), Set.of());
    }

    /** Stops nodes with their guests. */
    public static Plan stopWithGuests(Collection<String> nodes) {
        return new Plan(null, Effect.STOP, Set.copyOf(nodes), ALL);
    }

    /** Takes the power from nodes at the same moment. */
    public static Plan kill(Collection<String> nodes) {
        return new Plan(null, Effect.CUT, Set.copyOf(nodes), ALL);
    }

    /** Refuses the machine of a node for good. */
    public static Plan shutOut(String node) {
        return new Plan(null, Effect.CUT, Set.of(node), ITS_OWN);
    }

    /** Removes a node that is off. */
    public static Plan remove(String node) {
        return new Plan(null, Effect.FORGET, Set.of(node), ALL);
    }

    /** The same act, by a person who accepts whatever it costs. */
    public Plan forced() {
        return new Plan(request, effect, nodes, ALL);
    }

    /** Whether any cost can lead to its refusal. */
    public boolean mayBeRefused() {
        return !meant.equals(ALL);
    }
}
