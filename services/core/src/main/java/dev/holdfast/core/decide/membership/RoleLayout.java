package dev.holdfast.core.decide.membership;

import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.RoleState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Where the leading roles are, and whether one may move.
 *
 * @param voters all of them, each with its roles
 */
record RoleLayout(ClusterState state, List<NodeState> voters) {

    /** With more voters the others split their votes, so the successor of a controller cannot be chosen. */
    private static final int MOST_TO_CHOOSE = 3;

    /** So long all is calm before the roles leave a slow voter: the move must not disturb the recovery that brought them there. */
    private static final Duration BRIEF_CALM = Duration.ofSeconds(30);

    /** Null while a voter has never named its roles, or there is no second one to take them. */
    static RoleLayout of(ClusterState state) {
        List<NodeState> voters =
                state.settings().voters().stream().map(state::node).toList();
        return !state.isAlone() && voters.stream().allMatch(voter -> voter.roles() != null)
                ? new RoleLayout(state, voters)
                : null;
    }

    /** How busy a node is. */
    static int guests(NodeState node) {
        return node.running().size();
    }

    /** The controller, once it also leads the log; null if there is none, or two say so. */
    NodeState leader() {
        NodeState controller = only(NodeRoles::controller);
        return controller != null && controller.roles().held().leadsLog() ? controller : null;
    }

    /** The decision maker; null if there is none, or two say so. */
    NodeState decider() {
        return only(NodeRoles::decides);
    }

    private NodeState only(Predicate<NodeRoles> role) {
        List<NodeState> holders =
                voters.stream().filter(voter -> role.test(voter.roles().held())).toList();
        return holders.size() == 1 ? holders.getFirst() : null;
    }

    /** The voter with the fewest guests, if the leader is the busiest and a move gains whoever is elected; else null. */
    NodeState quieterThan(NodeState leader) {
        List<NodeState> others = successorsOf(leader);
        int most = others.stream().mapToInt(RoleLayout::guests).max().orElseThrow();
        NodeState quietest = quietestBeside(leader);
        boolean busiest = guests(leader) > most || guests(leader) == most && voters.size() <= MOST_TO_CHOOSE;
        return busiest && guests(quietest) < guests(leader) ? quietest : null;
    }

    /** The voter with the fewest guests among the others that may lead. */
    NodeState quietestBeside(NodeState leader) {
        return successorsOf(leader).stream()
                .min(Comparator.comparingInt(RoleLayout::guests))
                .orElseThrow();
    }

    private List<NodeState> successorsOf(NodeState leader) {
        return voters.stream()
                .filter(voter -> !voter.name().equals(leader.name()) && !isSlow(voter))
                .toList();
    }

    /** Whether it is a voter without guests that was not measured to be fast enough to lead. */
    boolean isSlow(NodeState voter) {
        return !state.settings().mayLead(voter.name());
    }

    /** As {@link #hasRested}, for a role on a slow voter: only a move that has missed its aim is followed by a pause. */
    boolean hasRestedBriefly() {
        Duration now = state.clock().now();
        return voters.stream()
                .map(NodeState::roles)
                .allMatch(roles -> now.minus(roles.calmSince()).compareTo(BRIEF_CALM) >= 0
                        && (roles.rest().misses() == 0
                                || now.compareTo(roles.rest().until()) >= 0));
    }

    /** Whether the layout has stood for long enough, and the pause after the last move is over. */
    boolean hasRested() {
        Duration now = state.clock().now();
        return voters.stream()
                .map(NodeState::roles)
                .allMatch(roles -> now.minus(roles.calmSince()).compareTo(RoleState.CALM) >= 0
                        && now.compareTo(roles.rest().until()) >= 0);
    }

    /** Whether all voters are live and in sync, and nothing is suspect, moving, or closed to guests as for an upgrade. */
    boolean isWell() {
        return state.frozen() == null
                && !state.isHeld()
                && state.coldStart() == null
                && voters.stream().allMatch(this::isReady)
                && state.nodes().values().stream().noneMatch(this::isChanging)
                && state.guests().values().stream().allMatch(RoleLayout::stays);
    }

    private boolean isReady(NodeState voter) {
        return voter.isLive()
                && voter.roles().held().inSync()
                && voter.settingsVersion() == state.settings().version();
    }

    private boolean isChanging(NodeState node) {
        boolean unfenced = node.liveness() == Liveness.SUSPECT || node.liveness() == Liveness.LAPSED;
        return state.isNode(node.name()) && (unfenced || node.isLive() && node.closed() != null);
    }

    private static boolean stays(GuestState guest) {
        GuestPhase phase = guest.phase();
        return guest.move() == null
                && (phase instanceof GuestPhase.Running
                        || phase instanceof GuestPhase.Idle
                        || phase instanceof GuestPhase.Errored);
    }
}
