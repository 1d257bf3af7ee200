package dev.holdfast.core.state;

import dev.holdfast.core.node.Majority;

import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.sorted.Sorted;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * All that the decision maker knows: a fold of the log, and nothing else.
 *
 * @param settings null until the first settings record was read
 * @param nextOffset offset expected next on the heartbeat log; -1 before the first record
 * @param suspended fewer than a majority of voters are live
 * @param frozen null unless the log is in doubt
 * @param coldStart null unless a cold start is in question or under way
 * @param epochs greatest epoch ever issued or seen; epochs are never reused
 * @param decisions sequence number of the newest decision
 * @param answered ids of the newest commands answered, oldest first, at most {@link #ANSWERED_KEPT}
 * @param attention alerts and claims
 * @param clock log time for alerts, claims and backups
 * @param storage renamed guests and data to delete
 * @param rules the version that the log states; null before 0.4's. Ask {@link #hasRules} instead
 */
public record ClusterState(
        ClusterSettings settings,
        long nextOffset,
        boolean suspended,
        Frozen frozen,
        ColdStart coldStart,
        long epochs,
        long decisions,
        List<String> answered,
        Map<String, NodeState> nodes,
        Map<String, GuestState> guests,
        Attention attention,
        AlertClock clock,
        StorageState storage,
        Plans plans,
        RulesVersion rules) {

    /** How many command ids are remembered against repetition. */
    public static final int ANSWERED_KEPT = 256;

    public static final ClusterState EMPTY =
            new ClusterState(null, -1, false, null, null, 0, 0, List.of(), Map.of(), Map.of());

    public ClusterState {
        answered = List.copyOf(answered);
        nodes = Sorted.map(nodes);
        guests = GuestTable.of(guests);
    }

    /** One without alerts and claims. */
    public ClusterState(
            ClusterSettings settings, long nextOffset, boolean suspended, Frozen frozen, ColdStart coldStart,
            long epochs, long decisions, List<String> answered, Map<String, NodeState> nodes,
            Map<String, GuestState> guests) {
        this(settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests,
                Attention.NONE, AlertClock.ZERO, StorageState.NONE, Plans.NONE, null);
    }

    public boolean isVoter(String node) {
        return settings != null && settings.voters().contains(node);
    }

    /** Whether there is only one voter. */
    public boolean isAlone() {
        return settings != null && settings.isAlone();
    }

    /** How many voters must agree on log time. */
    public int witnesses() {
        return settings == null ? Majority.WITNESSES : Majority.witnesses(settings.voters().size());
    }

    /** Whether it is a voter without guests. */
    public boolean isGuestless(String node) {
        return settings != null && settings.isGuestless(node);
    }

    /** Whether it is configured, as a voter or not. */
    public boolean isNode(String node) {
        return settings != null && positionOf(node) >= 0;
    }

    /** Its place among {@link ClusterSettings#nodes()}; -1 if it is not configured. */
    public int positionOf(String node) {
        int voter = settings.voters().indexOf(node);
        List<NonVoter> others = settings.nonVoters();
        for (int at = 0; voter < 0 && at < others.size(); at++) {
            if (others.get(at).name().equals(node)) {
                return settings.voters().size() + at;
            }
        }
        return voter;
    }

    /** The node's state; ABSENT if it never beat. */
    public NodeState node(String name) {
        NodeState node = nodes.get(name);
        return node == null ? NodeState.absent(name) : node;
    }

    /** How many voters are live. */
    public int liveVoters() {
        int live = 0;
        for (String voter : settings.voters()) {
            live += node(voter).isLive() ? 1 : 0;
        }
        return live;
    }

    /** Whether the cluster is frozen or has no quorum, so that nothing is started or moved. */
    public boolean isHalted() {
        return frozen != null || suspended;
    }

    /** Why it {@link #isHalted() is halted}; null if it is not. */
    public Reason whyHalted() {
        if (frozen != null) {
            return Reason.of("cluster-frozen", "the cluster is frozen: %s", frozen.reason());
        }
        return suspended ? Reason.of("no-quorum", "less than a majority of the voters is live") : null;
    }

    /** Whether any guest is backed up. */
    public boolean hasBackups() {
        return table().hasBackups();
    }

    /** The guests that may run on the node, in the order of their names. */
    public List<GuestState> guestsOn(String node) {
        return table().on(node);
    }

    /** Whether the heartbeats of a node that may still run it name the guest. */
    public boolean isNamedAsRunning(String guest) {
        return nodes.values().stream().anyMatch(node -> node.mayRunWhatItNames() && node.running().containsKey(guest));
    }

    /** Whether a guest may still run on the node under an incarnation older than that one. */
    public boolean hasRunnerBefore(String node, Incarnation incarnation) {
        return table().hasRunnerBefore(node, incarnation);
    }

    /** What may run on the node or is on its way there. */
    public NodeLoad load(String node) {
        return table().load(node);
    }

    /** Names of the guests that may have a step to take even if all is well with their node, in order. */
    public List<String> unsettledGuests() {
        return table().unsettled();
    }

    /** The guests with a timer that a heartbeat of that voter may change: all of them, or none. */
    Collection<GuestState> guestsToTime(String voter, Incarnation incarnation) {
        return table().quotes().allQuote(voter, incarnation) ? List.of() : guests.values();
    }

    private GuestTable table() {
        return (GuestTable) guests;
    }

    /** Whether rules about the power, the roles or the watchdog of a node read the clock. Once true, it stays so. */
    public boolean hasNodeTimers() {
        for (NodeState node : nodes.values()) {
            if (node.fencing() != null || node.roles() != null || node.watchdog() != null || node.readiness() != null) {
                return true;
            }
        }
        return rules != null;
    }

    /** Whether the rules of that version, or later ones, are in force. Once true, it stays so. */
    public boolean hasRules(RulesVersion version) {
        return rulesInForce().isAtLeast(version);
    }

    /** Before 0.4 the log stated no version. The rules of 0.3 began with the first report of readiness, which needs its schemas. */
    public RulesVersion rulesInForce() {
        if (rules != null) {
            return rules;
        }
        for (NodeState node : nodes.values()) {
            if (node.readiness() != null) {
                return RulesVersion.V3;
            }
        }
        return RulesVersion.V2;
    }

    public ClusterState withRules(RulesVersion next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests,
                attention, clock, storage, plans, next);
    }

    /** The clock begins anew when nothing needs it: one that has stood would count the whole pause at its next step. */
    public ClusterState withoutIdleClock() {
        return attention.isIdle() && !hasBackups() && !hasNodeTimers() ? withClock(AlertClock.ZERO) : this;
    }

    /** Newest offset of the heartbeat log consumed; -1 for none. */
    public long logOffset() {
        return nextOffset - 1;
    }

    /** This state as if the nodes and the settings were others. */
    public ClusterState with(ClusterSettings otherSettings, Map<String, NodeState> otherNodes) {
        return new ClusterState(
                otherSettings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, otherNodes,
                guests, attention, clock, storage, plans, rules);
    }

    public ClusterState withNode(NodeState node) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, Sorted.with(nodes,
                node.name(), node), guests, attention, clock, storage, plans, rules);
    }

    public ClusterState withGuest(GuestState guest) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes,
                table().with(guest), attention, clock, storage, plans, rules);
    }

    public ClusterState withoutGuest(String name) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes,
                table().without(name), attention, clock, storage, plans, rules);
    }

    public ClusterState withSettings(ClusterSettings next) {
        return new ClusterState(
                next, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    ClusterState withNextOffset(long next) {
        return new ClusterState(
                settings, next, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    public ClusterState withSuspended(boolean next) {
        return new ClusterState(
                settings, nextOffset, next, frozen, coldStart, epochs, decisions, answered, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    public ClusterState withFrozen(Frozen next) {
        return new ClusterState(
                settings, nextOffset, suspended, next, coldStart, epochs, decisions, answered, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    public ClusterState withColdStart(ColdStart next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, next, epochs, decisions, answered, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    public ClusterState withEpoch(long seen) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, Math.max(epochs, seen), decisions, answered, nodes,
                guests, attention, clock, storage, plans, rules);
    }

    public ClusterState withAnswered(List<String> ids) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, ids, nodes, guests, attention,
                clock, storage, plans, rules);
    }

    public ClusterState withAttention(Attention next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests, next,
                clock, storage, plans, rules);
    }

    ClusterState withClock(AlertClock next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests,
                attention, next, storage, plans, rules);
    }

    public ClusterState withStorage(StorageState next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests,
                attention, clock, next, plans, rules);
    }

    /** The state after one more decision was numbered. */
    public ClusterState withDecision() {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions + 1, answered, nodes, guests,
                attention, clock, storage, plans, rules);
    }

    public ClusterState withPlans(Plans next) {
        return new ClusterState(
                settings, nextOffset, suspended, frozen, coldStart, epochs, decisions, answered, nodes, guests,
                attention, clock, storage, next, rules);
    }

    /** Whether the cluster is disarmed or stopped, so that it starts, moves and switches off nothing by itself. */
    public boolean isHeld() {
        return plans.stop() != null || settings.disarmed();
    }

    /** The guests whose order or rules name that one. */
    public List<String> guestsNaming(String guest) {
        return table().naming(guest);
    }

    /** Whether any guest has another priority than 0. */
    public boolean hasPriorities() {
        return table().hasPriorities();
    }
}
