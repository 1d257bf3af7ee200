package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeLoad;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What nodes say that they lack to start a guest. A guest that runs is never stopped to go to such a node. One that does not run
 * tries such a node last, but does try it: the node's word may be a minute old.
 */
public final class ReadinessRules {

    /** What a transfer and the news of it may take, beside the interval. */
    private static final Duration ON_ITS_WAY = Duration.ofSeconds(5);

    private ReadinessRules() {}

    public static void take(Turn turn, ReadinessReport report) {
        NodeState node = turn.state().node(report.node());
        if (!turn.state().isNode(report.node()) || !node.isActing(report.incarnation())) {
            return;
        }
        NodeReadiness before = node.readiness();
        NodeReadiness now = new NodeReadiness(
                report.incarnation(), report.at(), report.memoryBytes(), report.processor(), report.restarts());
        if (before == null || !before.checkedAt(now.at()).equals(now)) {
            turn.decide(Rule.OWN_REPORT, new NodeEvent.NodeChecked(node.name(), now));
        } else {
            turn.observe(state -> Observation.checked(state, node.name(), now));
        }
        for (GuestState guest : turn.state().guests().values()) {
            String said = report.lacks().get(guest.name());
            String lacks = said == null ? null : StoredText.masked(said);
            if (!Objects.equals(lacks, guest.lacks().get(node.name()))) {
                turn.decide(Rule.OWN_REPORT, new SupervisionEvent.ReadinessChanged(guest.name(), node.name(), lacks));
            }
        }
    }

    /** The node could not start the guest, and its runner is discharged. A move to that node has failed. */
    public static void passOver(Turn turn, String name, String node) {
        turn.decide(Rule.PLACEMENT, new SupervisionEvent.NodePassedOver(name, node));
        GuestState guest = turn.state().guests().get(name);
        if (guest.move() != null
                && guest.lastWriter() != null
                && !guest.lastWriter().node().equals(node)) {
            turn.decide(
                    Rule.PLACEMENT,
                    Reason.of("cannot-start", "%s cannot start it", node),
                    text -> new GuestEvent.MoveEnded(name, false, text));
        }
    }

    /** Takes the guest from a live last writer that could not start it, without loss, to a node that was not tried. */
    public static boolean leave(Turn turn, GuestState guest, NodeState writer) {
        List<String> passedOver = guest.supervised().passedOver();
        if (!passedOver.contains(writer.name())) {
            return false;
        }
        Optional<String> next = Candidates.of(turn.state(), guest, writer.name()).ranked().stream()
                .filter(node ->
                        !passedOver.contains(node) && !guest.attempts().tried().contains(node))
                .filter(node -> lack(turn.state(), guest, node) == null)
                .findFirst();
        next.ifPresent(node -> turn.decide(
                Rule.PLACEMENT, new GuestEvent.MoveBegun(guest.name(), new Move(Move.Purpose.EVACUATION, node))));
        return next.isPresent();
    }

    /** Nodes that were not passed over first, and of them those that lack nothing; then those passed over longest ago. */
    static Comparator<String> readyFirst(ClusterState state, GuestState guest) {
        List<String> passedOver = guest.supervised().passedOver();
        return Comparator.<String, Boolean>comparing(node -> wouldLoseMuchMore(state, guest, node))
                .thenComparingInt(passedOver::indexOf)
                .thenComparing(node -> lack(state, guest, node) != null);
    }

    /**
     * Whether a live node that cannot start the guest holds a much newer replica than this one, while its last writer is lost.
     * That node can be mended, so only a person gives its data up.
     */
    private static boolean wouldLoseMuchMore(ClusterState state, GuestState guest, String node) {
        LastWriter writer = guest.lastWriter();
        Snapshot own = guest.replicas().get(node);
        if (writer == null
                || own == null
                || guest.lossAccepted()
                || !state.hasRules(RulesVersion.V3)
                || hasItsWriter(state, guest)) {
            return false;
        }
        return guest.replicas().entrySet().stream()
                .filter(other -> state.node(other.getKey()).isLive())
                .filter(other -> guest.supervised().passedOver().contains(other.getKey())
                        || lack(state, guest, other.getKey()) != null)
                .anyMatch(other -> isFarAhead(guest, other.getValue(), own));
    }

    private static boolean hasItsWriter(ClusterState state, GuestState guest) {
        String writer = guest.lastWriter().node();
        return state.node(writer).isLive() && guest.liveCopies().contains(writer) && !guest.isDamagedOn(writer);
    }

    static boolean isFarAhead(GuestState guest, Snapshot one, Snapshot other) {
        Duration usual = guest.spec().replication().interval().multipliedBy(2).plus(ON_ITS_WAY);
        return one.epoch() == other.epoch()
                ? one.takenAt().minus(other.takenAt()).compareTo(usual) > 0
                : one.epoch() > other.epoch();
    }

    /** What the node lacks to start the guest; null for nothing that is known. */
    public static Reason lack(ClusterState state, GuestState guest, String node) {
        String lacks = guest.lacks().get(node);
        if (lacks != null) {
            return Reason.of("node-lacks", "%s %s", node, lacks);
        }
        NodeReadiness readiness = state.node(node).readiness();
        if (readiness == null || guest.machineBytes() == 0 || Candidates.takesRoomOn(guest, node)) {
            return null;
        }
        NodeLoad load = state.load(node).plus(guest);
        int qemus = state.hasRules(RulesVersion.V4) ? load.machines() : 1;
        long missing = -bytesLeft(readiness, load.machineBytes(), qemus);
        return missing > 0
                ? Reason.of("memory-missing", "%s lacks %s of memory", node, ByteSizeText.of(missing))
                : null;
    }

    /** What a node that reported this has left beside those machines and so many processes of QEMU; negative if it lacks memory. */
    public static long bytesLeft(NodeReadiness readiness, long machineBytes, int qemus) {
        return readiness.memoryBytes() - machineBytes - qemus * MachineHost.QEMU_BYTES;
    }
}
