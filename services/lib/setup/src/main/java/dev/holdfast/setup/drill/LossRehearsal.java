package dev.holdfast.setup.drill;

import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.decide.verify.DrillRule;
import dev.holdfast.core.message.OperatorCommand.DrillNode;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.roles.VoterLoss;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.operations.drill.Stage;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One loss of the node with every role, by silence. The decision maker measures the gap; this only makes the loss happen. */
public final class LossRehearsal {

    /** The log leaders follow a new controller after 20 s, and a node that has just come back has to catch up. */
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);

    /** Beyond T: for promotion, start and first answer. */
    private static final Duration RECOVERED_WITHIN = Duration.ofMinutes(1);

    /** A step that failed is ordered again by the log, while the announcement holds. */
    private static final Duration GATHERED_WITHIN = Duration.ofMinutes(4);

    private static final Duration BY_HAND_WITHIN = GapRules.ANNOUNCED_FOR.minus(GATHERED_WITHIN);
    private static final Duration BACK_WITHIN = Duration.ofMinutes(30);

    private final Stage stage;
    private final LocalCluster cluster;
    private final Consumer<Plan> weigh;

    /**
     * @param cluster null if the nodes have machines of their own: a person pulls the plug then
     * @param weigh refuses a loss that would end guests
     */
    public LossRehearsal(Stage stage, LocalCluster cluster, Consumer<Plan> weigh) {
        this.weigh = weigh;
        this.stage = stage;
        this.cluster = cluster;
    }

    /**
     * Does it, and returns when the node is back.
     *
     * @throws Failure if the cluster refuses it, or measured nothing
     */
    public VoterLoss run() {
        String node = awaitLeader();
        weigh.accept(Plan.of(new DrillNode(node, null)));
        stage.ask(new DrillNode(node, null));
        stage.say("waiting until " + node + " holds every role");
        if (!stage.await(state -> isReady(state, node), GATHERED_WITHIN)) {
            throw Failure.failed(node + " does not hold every role after " + GATHERED_WITHIN.toMinutes()
                    + " min, or the cluster is not "
                    + "well. See './holdfast status' and './holdfast events', then try again");
        }
        ClusterState before = stage.state();
        if (cluster == null) {
            byHand(node);
        } else {
            Duration within = before.settings().timing().silenceUntilFenced().plus(RECOVERED_WITHIN);
            List<String> faults =
                    new PullDrill(stage, cluster, null, within).pull(node, true).faults();
            if (!faults.isEmpty()) {
                throw Failure.failed(String.join("; ", faults));
            }
        }
        return GapRules.losses(stage.state()).stream()
                .filter(loss -> loss.rehearsed()
                        && loss.node().equals(node)
                        && !GapRules.losses(before).contains(loss))
                .findFirst()
                .orElseThrow(() -> Failure.failed(
                        "the loss of " + node + " does not count: it did not hold every role at its last "
                                + "heartbeat, the log did not stand still, or another voter was lost too. "
                                + "See './holdfast events'"));
    }

    private String awaitLeader() {
        stage.say("waiting until all voters are in sync and the controller leads the log");
        String[] leader = {null};
        boolean found = stage.await(
                state -> {
                    leader[0] = holder(state, roles -> roles.controller() && roles.leadsLog());
                    return leader[0] != null;
                },
                READY_WITHIN);
        if (!found) {
            throw Failure.failed("after " + READY_WITHIN.toMinutes()
                    + " min the voters are not all live and in sync, or the controller "
                    + "does not lead the log. See './holdfast status'");
        }
        return leader[0];
    }

    private boolean isReady(ClusterState state, String node) {
        return node.equals(holder(state, NodeRoles::holdsAll))
                && DrillRule.againstPulling(state, state.node(node), null).isEmpty();
    }

    /** Null also while a voter is not live and in sync. */
    private String holder(ClusterState state, Predicate<NodeRoles> role) {
        Map<String, NodeRoles> named = rolesOfLiveVoters(state, LastBeats.read(stage.access()));
        boolean well = named.size() == state.settings().voters().size()
                && named.values().stream().allMatch(NodeRoles::inSync);
        return well
                ? named.keySet().stream()
                        .filter(voter -> role.test(named.get(voter)))
                        .findFirst()
                        .orElse(null)
                : null;
    }

    /** Of those whose last heartbeat names them. */
    public static Map<String, NodeRoles> rolesOfLiveVoters(ClusterState state, LastBeats beats) {
        Map<String, NodeRoles> named = new TreeMap<>();
        state.settings().voters().stream()
                .filter(voter -> state.node(voter).isLive())
                .forEach(voter ->
                        beats.of(voter).map(last -> last.beat().roles()).ifPresent(roles -> named.put(voter, roles)));
        return named;
    }

    private void byHand(String node) {
        stage.say("Pull the power plug of " + node + " now, within " + BY_HAND_WITHIN.toMinutes()
                + " min. Do not shut it down");
        if (!stage.await(state -> state.node(node).liveness() == Liveness.FENCED, BY_HAND_WITHIN)) {
            throw Failure.failed(
                    node + " was not fenced within " + BY_HAND_WITHIN.toMinutes() + " min. Nothing was measured");
        }
        stage.say(node + " is fenced. Switch it on again");
        if (!stage.await(state -> state.node(node).isLive(), BACK_WITHIN)) {
            throw Failure.failed(node + " is not back after " + BACK_WITHIN.toMinutes()
                    + " min. See './holdfast settings gap' for the result");
        }
    }

    /** @throws Failure unless every voter is live and names its roles */
    public static void requireRoles(ClusterState state, LastBeats beats) {
        Set<String> naming = rolesOfLiveVoters(state, beats).keySet();
        List<String> others = state.settings().voters().stream()
                .filter(voter -> !naming.contains(voter))
                .toList();
        if (!others.isEmpty()) {
            throw Failure.failed("the roles of " + String.join(", ", others)
                    + " are not known. Every voter must be live and run all its "
                    + "services in one process. After an upgrade, run './holdfast schemas register' first");
        }
    }
}
