package dev.holdfast.operations.security;

import dev.holdfast.cluster.security.AuthorityFiles;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.messaging.security.AccessList;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.CostFacts;
import dev.holdfast.view.cost.Costs;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.StateReader;
import java.util.List;

/** Refuses a node's present machine for good, with every certificate that it has or can make. */
public final class ShutOut {

    private final AccessLog log;
    private final AuthorityRenewal authority;

    public ShutOut(AccessLog log) {
        this.log = log;
        this.authority = new AuthorityRenewal(log);
    }

    /** @throws Failure if certificates for the machine after it could not be made here */
    public void requireReplaceable(String node) {
        if (!log.read().authorityNode().equals(node)) {
            authority.requireKey();
        }
    }

    /** @throws Failure if the cluster, or this command, could not go on without the node */
    public void requireDispensable(String node) {
        if (log.nodeHere().equals(node)) {
            throw Failure.badInput("--node " + node + ": that is this host. Run the command on another one");
        }
        ClusterState state = new StateReader(log.access()).state();
        if (!state.settings().nodeKeys().containsKey(node)) {
            throw Failure.badInput("--node '" + node + "': must be one of " + String.join(", ", state.settings().nodeKeys().keySet()));
        }
        List<String> voters = state.settings().voters();
        List<String> left = AccessLog.admitted(state.settings(), log.read()).keySet().stream()
                .filter(other -> !other.equals(node) && voters.contains(other) && state.node(other).isLive())
                .toList();
        if (!Majority.reached(left.size(), voters.size())) {
            List<String> ending = Cost.names(Costs.of(CostFacts.of(state), Plan.shutOut(node)).ends());
            throw Failure.failed("without " + node + ", " + left.size() + " of " + voters.size()
                    + " voters are live, and " + (ending.isEmpty() ? "the log would stand still" : "every guest would stop: " + Cost.some(ending))
                    + ". Start the other voters first");
        }
        if (state.node(node).isDisarmed() && state.node(node).mayRunWhatItNames()) {
            log.say(node + " is disarmed, so its guests run on. Cut its power, and only then run 'fence confirm " + node + "'");
        }
    }

    /** If the machine held the authority's key, that authority is replaced too. */
    public void machineOf(String node) {
        String key = log.settings().nodeKeys().get(node);
        if (key == null) {
            return;
        }
        log.change("the host of " + node + " is shut out", list -> list.withShutOut(node, key));
        AccessList list = log.read();
        if (list.authorityNodes().contains(node)) {
            log.say("the key of an authority was on " + node + ": that authority is replaced");
            if (list.authorityNode().equals(node) || !AuthorityFiles.isInUse(list)) {
                authority.renew();
            }
            authority.retire();
            log.say("Computers that are not nodes need the new " + log.files().secrets().authority()
                    + ". Change every password that was kept on " + node + ": './holdfast security password USER'");
        }
        log.say("Keys that were copied to that host by hand stay valid: see 'When something is stolen' in security.md");
        if (!list.encryptedCopies()) {
            log.say("Nodes still accept replicas from any sender. To stop that, run './holdfast security enable'");
        }
    }
}
