package dev.holdfast.core.readiness;

import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.decide.placement.PlacementRules;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeLoad;
import dev.holdfast.core.state.NodeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Where the guests are, and where they would go. Works out one {@link FailoverForecast}. */
final class SupposedPlacement {

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    private final ClusterState state;
    private final List<String> nodes;
    private final Set<String> without;
    private final boolean checked;

    /** Of the nodes that would get more guests than they have. */
    private final Map<String, NodeLoad> loads = new HashMap<>();

    /** The node of each wanted guest that has one, in the order of the guests' names. */
    private final Map<String, String> homes = new LinkedHashMap<>();

    SupposedPlacement(ClusterState state, Set<String> without) {
        this.state = state;
        this.nodes = state.settings().nodes();
        this.without = without;
        this.checked = NodeChecks.areOn(state);
        for (String name : GuestOrdering.byPriority(state, state.guests().keySet())) {
            GuestState guest = state.guests().get(name);
            if (guest.isWanted() && guest.destination() != null) {
                homes.put(name, guest.destination());
            } else if (guest.isWanted() && !guest.runners().isEmpty()) {
                homes.put(name, guest.runners().getFirst().node());
            }
        }
    }

    /** Moves the guests off the nodes that take none; returns those that cannot leave. */
    List<Gap> evacuate() {
        List<Gap> gaps = new ArrayList<>();
        for (Map.Entry<String, String> home : homes.entrySet()) {
            if (without.contains(home.getValue())) {
                GuestState guest = state.guests().get(home.getKey());
                String target = place(guest, home.getValue(), false, loads, homes, gaps);
                home.setValue(target == null ? home.getValue() : target);
            }
        }
        return gaps;
    }

    /** The guests of that node that no other would take. Changes nothing. */
    List<Gap> afterLossOf(String lost) {
        return afterLossOf(lost, new HashMap<>(loads), new HashMap<>(homes));
    }

    private List<Gap> afterLossOf(String lost, Map<String, NodeLoad> after, Map<String, String> places) {
        List<Gap> gaps = new ArrayList<>();
        homes.forEach((name, home) -> {
            if (home.equals(lost)) {
                GuestState guest = state.guests().get(name);
                if (!others(guest, lost).isEmpty()) {
                    places.put(name, place(guest, lost, awaitsFirstReplica(guest, lost), after, places, gaps));
                }
            }
        });
        return gaps;
    }

    /** Changes nothing. */
    FailoverForecast.Share shareOf(NodeState node, String lost) {
        Map<String, NodeLoad> after = new HashMap<>(loads);
        Map<String, String> places = new HashMap<>(homes);
        List<Gap> gaps = afterLossOf(lost, after, places);
        List<String> arriving = homes.keySet().stream()
                .filter(guest -> homes.get(guest).equals(lost) && node.name().equals(places.get(guest)))
                .toList();
        NodeLoad load = loadOf(node.name(), after);
        OptionalLong left = LongStream.concat(
                        Stream.ofNullable(node.host()).mapToLong(host -> host.bytesForMachines() - load.machineBytes()),
                        NodeChecks.isCurrent(node) ? LongStream.of(leftForStart(node, load)) : LongStream.empty())
                .min();
        return new FailoverForecast.Share(arriving, left, gaps);
    }

    private static long leftForStart(NodeState node, NodeLoad load) {
        return ReadinessRules.bytesLeft(node.readiness(), load.machineBytes(), load.machines());
    }

    private List<String> others(GuestState guest, String home) {
        return nodes.stream()
                .filter(node -> !node.equals(home) && guest.allows(node))
                .toList();
    }

    private boolean awaitsFirstReplica(GuestState guest, String home) {
        boolean hasLeft = without.stream().anyMatch(guest::mayRunOn);
        return !hasLeft
                && !guest.replication().isPaused()
                && !CopyFailures.lacksSnapshots(guest)
                && others(guest, home).stream().noneMatch(guest.replicas()::containsKey);
    }

    /** The node that takes it; null if it became a gap. */
    private String place(
            GuestState guest,
            String home,
            boolean firstReplica,
            Map<String, NodeLoad> taken,
            Map<String, String> places,
            List<Gap> gaps) {
        List<String> others = others(guest, home);
        List<String> ranked = new ArrayList<>(others);
        ranked.sort(
                PlacementRules.order(state, guest, node -> loadOf(node, taken).guests()));
        Map<String, String> refusals = new HashMap<>();
        for (String node : ranked) {
            String refusal = refusal(guest, state.node(node), firstReplica, loadOf(node, taken));
            refusal = refusal != null ? refusal : PlacementRules.refusalByRule(state, guest, home, node, places);
            if (refusal == null) {
                taken.put(node, loadOf(node, taken).plus(guest));
                return node;
            }
            refusals.put(node, refusal);
        }
        List<String> reasons = others.stream().map(refusals::get).toList();
        gaps.add(new Gap(home, guest.name(), reasons.isEmpty() ? List.of("it is allowed on no other node") : reasons));
        return null;
    }

    private NodeLoad loadOf(String node, Map<String, NodeLoad> supposed) {
        return supposed.getOrDefault(node, state.load(node));
    }

    private String refusal(GuestState guest, NodeState node, boolean firstReplica, NodeLoad load) {
        String name = node.name();
        String byRule = PlacementRules.refusal(state, guest, name);
        if (byRule != null) {
            return byRule;
        }
        if (without.contains(name)) {
            return name + " takes no guests";
        }
        boolean isOnItsWay = firstReplica && !CopyFailures.keepsFailing(guest, name);
        if (!guest.replicas().containsKey(name) && !isOnItsWay) {
            return name + " holds no replica";
        }
        return lack(guest, node, load);
    }

    private String lack(GuestState guest, NodeState node, NodeLoad load) {
        boolean isCurrent = NodeChecks.isCurrent(node);
        if (isCurrent && guest.lacks().containsKey(node.name())) {
            return node.name() + " " + guest.lacks().get(node.name());
        }
        long missing = guest.machineBytes() == 0 ? 0 : missingBytes(node, isCurrent, load.plus(guest));
        if (missing > 0) {
            return node.name() + " lacks " + size(missing) + " of memory";
        }
        return checked && !isCurrent ? node.name() + NodeChecks.UNCHECKED : null;
    }

    /** Placement counts against all memory of the node, the start against what is left of it. */
    private static long missingBytes(NodeState node, boolean isCurrent, NodeLoad load) {
        long forPlacement =
                node.host() == null ? 0 : load.machineBytes() - node.host().bytesForMachines();
        long forStart = isCurrent ? -leftForStart(node, load) : 0;
        return Math.max(forPlacement, forStart);
    }

    /** Rounded up: to 1 MiB, and from 1 GiB on to a tenth of that. */
    private static String size(long bytes) {
        if (bytes < GIB) {
            return Math.ceilDiv(bytes, MIB) + " MiB";
        }
        long tenths = Math.ceilDiv(Math.ceilDiv(bytes, MIB) * 10, GIB / MIB);
        return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " GiB";
    }
}
