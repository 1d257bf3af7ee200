package dev.holdfast.core.message;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster's settings, one versioned record on {@code cluster.settings} under the key {@code cluster}.
 *
 * @param version 1 at init, one more with each change
 * @param heartbeatTopicId Kafka's id of the heartbeat topic: a topic made anew is another log
 * @param voters names of the nodes whose beats count as testimony: 1, 3, 5 or 7. Only a single voter can change, by growing to three
 * @param nonVoters nodes that were added since, in the order of their ids
 * @param coldStartWait log time to wait for the last writer of a guest after the whole cluster was down
 * @param suspectRounds beats that each of K witnesses must have sent on a moving log before a node is suspect
 * @param nodeKeys public keys by node, with which its beats and reports are verified: Ed25519, X.509 encoding, base64. Empty
 *     in a cluster whose records are not signed; otherwise what a node without a key says counts for nothing
 * @param addresses IPv4 address of each node whose address was changed, by node
 * @param fencing how the power of each node is cut; null if nodes are fenced by silence only
 * @param gap the measured gap of this cluster's log; null if it was not measured
 * @param guestless the voters that run no guests
 */
public record ClusterSettings(
        long version,
        String clusterId,
        String heartbeatTopicId,
        List<String> voters,
        List<NonVoter> nonVoters,
        Timing timing,
        Duration coldStartWait,
        int suspectRounds,
        Map<String, String> nodeKeys,
        String who,
        String why,
        Map<String, String> addresses,
        FencingSettings fencing,
        MeasuredGap gap,
        boolean disarmed,
        List<GuestlessVoter> guestless)
        implements Message {

    public static final Duration COLD_START_WAIT = Duration.ofSeconds(180);
    public static final int SUSPECT_ROUNDS = 3;

    public ClusterSettings {
        voters = List.copyOf(voters);
        if (voters.size() % 2 == 0 || voters.size() > 7) {
            throw new IllegalArgumentException(
                    "voters is " + voters + "; it must name 1, 3, 5 or 7 nodes, so that a majority is unambiguous");
        }
        if (Set.copyOf(voters).size() != voters.size()) {
            throw new IllegalArgumentException("voters is " + voters + "; it must name each node once");
        }
        nonVoters = List.copyOf(nonVoters);
        int before = voters.size();
        for (NonVoter added : nonVoters) {
            if (added.id() <= before) {
                throw new IllegalArgumentException("nonVoters is " + nonVoters + "; their ids must grow, after the "
                        + voters.size() + " of the voters");
            }
            before = added.id();
        }
        Set<String> names = new HashSet<>(voters);
        if (!nonVoters.stream().map(NonVoter::name).allMatch(names::add)) {
            throw new IllegalArgumentException("nonVoters is " + nonVoters + "; it must name each node once, and no voter");
        }
        guestless = List.copyOf(guestless);
        Optional<String> broken = GuestlessVoter.brokenRule(guestless, voters);
        if (broken.isPresent()) {
            throw new IllegalArgumentException("guestless is " + GuestlessVoter.names(guestless) + "; it " + broken.get());
        }
        if (coldStartWait.isNegative()) {
            throw new IllegalArgumentException("coldStartWait is " + coldStartWait + "; it must not be negative");
        }
        if (suspectRounds < 1) {
            throw new IllegalArgumentException("suspectRounds is " + suspectRounds + "; it must be 1 or more");
        }
        addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
        nodeKeys = Collections.unmodifiableMap(new TreeMap<>(nodeKeys));
        if (!nodeKeys.isEmpty() && !nodeKeys.keySet().containsAll(voters)) {
            throw new IllegalArgumentException("nodeKeys is of " + nodeKeys.keySet()
                    + "; it must have a key of every voter, or be empty");
        }
    }

    /** Of a cluster that is armed, and has guests on all nodes. */
    public ClusterSettings(
            long version, String clusterId, String heartbeatTopicId, List<String> voters, List<NonVoter> nonVoters, Timing timing,
            Duration coldStartWait, int suspectRounds, Map<String, String> nodeKeys, String who, String why, Map<String, String> addresses,
            FencingSettings fencing, MeasuredGap gap) {
        this(version, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, who, why, addresses,
                fencing, gap, false, List.of());
    }

    /** Those of a cluster in which no address was changed. */
    public ClusterSettings(
            long version, String clusterId, String heartbeatTopicId, List<String> voters, List<NonVoter> nonVoters, Timing timing,
            Duration coldStartWait, int suspectRounds, Map<String, String> nodeKeys, String who, String why) {
        this(version, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, who, why, Map.of(),
                null, null);
    }

    /** Those of a cluster to which no node was added. */
    public ClusterSettings(
            long version, String clusterId, String heartbeatTopicId, List<String> voters, Timing timing,
            Duration coldStartWait, int suspectRounds, String who, String why) {
        this(version, clusterId, heartbeatTopicId, voters, List.of(), timing, coldStartWait, suspectRounds, Map.of(), who,
                why);
    }

    /** Whether beats and reports are signed, and count for nothing if they are not. */
    public boolean areRecordsSigned() {
        return !nodeKeys.isEmpty();
    }

    /** Names of all nodes: the voters, then the others. */
    public List<String> nodes() {
        return Stream.concat(voters.stream(), nonVoters.stream().map(NonVoter::name)).toList();
    }

    /** The one of that name; empty if there is none, be it that it is a voter. */
    public Optional<NonVoter> nonVoter(String name) {
        return nonVoters.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Names of the nodes that may hold guests and their replicas. */
    public List<String> nodesForGuests() {
        return nodes().stream().filter(node -> !isGuestless(node)).toList();
    }

    public boolean isGuestless(String node) {
        return !guestless.isEmpty() && GuestlessVoter.find(guestless, node).isPresent();
    }

    /** Whether the leading roles may stay on that voter. */
    public boolean mayLead(String node) {
        return GuestlessVoter.find(guestless, node).map(GuestlessVoter::mayLead).orElse(true);
    }

    /** These with other voters without guests. */
    public ClusterSettings withGuestless(List<GuestlessVoter> others) {
        return new ClusterSettings(
                version, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, who, why, addresses,
                fencing, gap, disarmed, others);
    }

    /** The node's fence levels, in order; none without power fencing. */
    public List<FenceLevel> levelsOf(String node) {
        return fencing == null ? List.of() : fencing.levelsOf(node);
    }

    /**
     * What somebody asks for who has looked at that version: all as it is here, but for the timing.
     *
     * @param base the version looked at; usually this one
     */
    public ClusterSettings next(long base, Timing other, String by, String reason) {
        return new ClusterSettings(
                base + 1, clusterId, heartbeatTopicId, voters, nonVoters, other, coldStartWait, suspectRounds, nodeKeys, by,
                reason, addresses, fencing, gap, false, guestless);
    }

    /** What somebody asks for who has looked at this: all as it is, but for the nodes that do not vote. */
    public ClusterSettings next(List<NonVoter> others, String by, String reason) {
        Map<String, String> kept = new TreeMap<>(addresses);
        kept.keySet().removeIf(node -> !voters.contains(node) && !isAmong(others, node));
        return new ClusterSettings(
                version + 1, clusterId, heartbeatTopicId, voters, others, timing, coldStartWait, suspectRounds, nodeKeys, by,
                reason, kept, fencing == null ? null : fencing.withOnly(node -> voters.contains(node) || isAmong(others, node)), gap, false, guestless);
    }

    private static boolean isAmong(List<NonVoter> others, String node) {
        return others.stream().anyMatch(other -> other.name().equals(node));
    }

    /** The next version, with other power fencing; null turns it off. */
    public ClusterSettings nextWithFencing(FencingSettings other, String by, String reason) {
        return new ClusterSettings(
                version + 1, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, by, reason,
                addresses, other, gap, false, guestless);
    }

    /** These with another measured gap. */
    public ClusterSettings withGap(MeasuredGap other) {
        return new ClusterSettings(
                version, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, who, why,
                addresses, fencing, other, false, guestless);
    }

    /** The next version, in which one node has another address. */
    public ClusterSettings nextWithAddress(String node, String address, String by, String reason) {
        Map<String, String> changed = new TreeMap<>(addresses);
        changed.put(node, address);
        List<NonVoter> others = nonVoters.stream().map(each -> each.name().equals(node) ? each.at(address) : each).toList();
        return new ClusterSettings(
                version + 1, clusterId, heartbeatTopicId, voters, others, timing, coldStartWait, suspectRounds, nodeKeys, by, reason, changed,
                fencing, gap, false, guestless);
    }

    /** These with the public key of one node, old or new, in the place of any it had. */
    public ClusterSettings withKey(String node, String key) {
        Map<String, String> keys = new TreeMap<>(nodeKeys);
        keys.put(node, key);
        return new ClusterSettings(
                version, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, keys, who, why, addresses,
                fencing, gap, false, guestless);
    }

    /** These with another timing, as if they had always had it. */
    public ClusterSettings with(Timing other) {
        return new ClusterSettings(
                version, clusterId, heartbeatTopicId, voters, nonVoters, other, coldStartWait, suspectRounds, nodeKeys, who, why, addresses,
                fencing, gap, false, guestless);
    }

    /** The next version, which differs in nothing else. */
    public ClusterSettings nextDisarmed(boolean next, String by, String reason) {
        return new ClusterSettings(
                version + 1, clusterId, heartbeatTopicId, voters, nonVoters, timing, coldStartWait, suspectRounds, nodeKeys, by, reason,
                addresses, fencing, gap, next, guestless);
    }

    /** The next version, in which all nodes vote (rule G1). The cluster stays disarmed until their brokers hold the log. */
    public ClusterSettings grown(String by, String reason) {
        // A node that has missed a version still learns where the voters are.
        Map<String, String> known = new TreeMap<>(addresses);
        nonVoters.stream().filter(node -> node.address() != null).forEach(node -> known.put(node.name(), node.address()));
        return new ClusterSettings(
                version + 1, clusterId, heartbeatTopicId, nodes(), List.of(), timing, coldStartWait, suspectRounds, nodeKeys, by, reason,
                known, fencing, gap, true, guestless);
    }

    /** Whether there is only one voter, so that nothing can fail over. */
    public boolean isAlone() {
        return voters.size() == 1;
    }

    /** Whether guests outlive any silence of the log (rules D1 and A1). */
    public boolean hasEndlessLease() {
        return disarmed || isAlone();
    }

    /** What the nodes' heartbeats name. */
    public Timing timingOfNodes() {
        return hasEndlessLease() ? timing.withLease(Disarming.LEASE) : timing;
    }

    @Override
    public String summary() {
        return "settings v" + version + " by " + who + ": profile " + timing.profile()
                + (isAlone() ? "" : ", fenced after " + DurationText.of(timing.silenceUntilFenced())) + ", voters " + String.join(", ", voters)
                + (guestless.isEmpty() ? "" : ", no guests on " + String.join(", ", GuestlessVoter.names(guestless)))
                + (nonVoters.isEmpty() ? "" : ", other nodes "
                        + nonVoters.stream().map(NonVoter::name).collect(Collectors.joining(", ")))
                + addresses.entrySet().stream().map(node -> ", " + node.getKey() + " at " + node.getValue()).collect(Collectors.joining())
                + (gap == null ? "" : ", lease " + DurationText.of(timing.lease()))
                + (fencing == null ? "" : ", power fencing")
                + (disarmed ? ", disarmed" : "")
                + (nodeKeys.isEmpty() ? "" : ", signed")
                + (why.isBlank() ? "" : " (" + why + ")");
    }

    /**
     * What would be left of a node's lease if it were the usual one. Only that says whether the log still answers the node.
     *
     * @param settings null if none are known
     */
    public static Duration usualMargin(ClusterSettings settings, Duration margin) {
        if (settings == null || margin.toDays() == 0) {
            return margin;
        }
        Duration left = margin.minus(Disarming.LEASE).plus(settings.timing().lease());
        return left.isNegative() ? Duration.ZERO : left;
    }
}
