package dev.holdfast.core.decide.snapshot;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.MirrorRules;
import dev.holdfast.core.decide.start.Starts;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.plan.LastCopy;
import dev.holdfast.core.plan.LastCopy.LastTransfer;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Brings the volume of a guest that does not run to its other nodes: once when it has stopped, and again when its node gives its guests
 * away, because a person may have changed the volume in between. Nothing is promoted, and no start waits for it.
 */
@NullMarked
public final class LastCopies {

    private static final Duration FIRST_RETRY = Duration.ofSeconds(30);
    private static final int MOST_DOUBLINGS = 7;

    /** This is not tried again: a later snapshot of that volume would outnumber the newer replica. */
    private static final String WENT_BACK = "its volume is older than a replica";

    private LastCopies() {}

    /** A heartbeat that decides nothing can only make a retry due. */
    public static void run(Turn turn) {
        ClusterState state = turn.state();
        if (state.hasRules(RulesVersion.V5)) {
            if (turn.input().body() instanceof ReplicaReport report
                    && state.guests().containsKey(report.guest())) {
                hear(turn, state.guests().get(report.guest()), report);
            }
            boolean isQuiet = turn.input().heartbeatLog() && turn.decisions().isEmpty();
            for (String name :
                    isQuiet ? state.unsettledGuests() : state.guests().keySet()) {
                step(turn, present(turn.state(), name));
            }
        }
    }

    private static void step(Turn turn, GuestState guest) {
        if (!guest.isAtRest()) {
            if (guest.plan().lastCopy() != null) {
                store(turn, guest, LastCopy.NONE);
            }
            return;
        }
        if (guest.lossAccepted() && !isStranded(turn.state(), guest)) {
            // The person has given up the writes on one node, and not whatever is lost later.
            turn.observe(state -> state.withGuest(guest.edited(edit -> edit.lossAccepted = false)));
        }
        if (isMirrorOutdated(guest)) {
            MirrorRules.distrust(turn, guest, Reason.of("mirror-outdated", "a last copy on another node is newer"));
        }
        send(turn, guest);
    }

    /** A person may have changed the volumes since an earlier request to stop that node. */
    public static void renew(Turn turn, String node) {
        for (GuestState guest : turn.state().guests().values()) {
            if (guest.hasNewestVolumeOn(node) && copyOf(guest).isOfDrain()) {
                store(turn, guest, copyOf(guest).outdated());
            }
        }
    }

    /** A mirror is promoted before any replica, and its write log would undo what a person has changed since the stop. */
    private static boolean isMirrorOutdated(GuestState guest) {
        LastCopy copy = copyOf(guest);
        return copy.isOfDrain()
                && guest.completeMirror().isPresent()
                && guest.replicas().keySet().stream()
                        .anyMatch(node -> !guest.hasNewestVolumeOn(node) && holds(guest, copy, node));
    }

    /** Whether the guest does not run, and some of its data is only on a node that is not live. A person may then give that up. */
    public static boolean isStranded(ClusterState state, GuestState guest) {
        return state.hasRules(RulesVersion.V5)
                && guest.isAtRest()
                && guest.onlyHolder().filter(node -> !state.node(node).isLive()).isPresent();
    }

    private static void send(Turn turn, GuestState guest) {
        NodeState writer = turn.state().node(guest.lastWriter().node());
        String occasion = occasionOf(writer);
        if (isUnderWay(turn.state(), guest, writer.name())
                && !occasion.isEmpty()
                && !occasion.equals(copyOf(guest).occasion())) {
            store(turn, guest, copyOf(guest).outdated());
        }
        if (!canSend(turn.state(), guest, writer)
                || isUnderWay(turn.state(), guest, writer.name())
                || WENT_BACK.equals(copyOf(guest).failure())) {
            return;
        }
        LastCopy copy = forOccasion(copyOf(guest), occasion);
        boolean isWanted = !copy.occasion().isEmpty()
                || isStopped(guest) && !guest.replication().isPaused();
        List<String> lacking = isWanted ? lacking(turn.state(), guest, copy) : List.of();
        Optional<String> target = next(lacking, copy, writer);
        if (target.isPresent()) {
            order(turn, guest, writer, turn.state().node(target.get()));
            store(turn, guest, copy.with(new LastTransfer(target.get(), writer.incarnation(), writer.sentAt(), null)));
        } else {
            store(turn, guest, lacking.isEmpty() ? copy.with(null) : copy);
        }
    }

    private static boolean isStopped(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Idle && guest.requested() != RequestedState.IGNORED;
    }

    private static boolean canSend(ClusterState state, GuestState guest, NodeState writer) {
        return writer.isLive()
                && !state.isHalted()
                && state.coldStart() == null
                && guest.hasNewestVolumeOn(writer.name())
                && !guest.isDamagedOn(writer.name())
                && !guest.asideAsked().containsKey(writer.name());
    }

    /** Whether that node is sending the guest's last copy. */
    public static boolean isUnderWay(ClusterState state, GuestState guest, String node) {
        LastCopy copy = copyOf(guest);
        LastTransfer transfer = copy.transfer();
        return transfer != null
                && transfer.failure() == null
                && guest.hasNewestVolumeOn(node)
                && state.node(node).isActing(transfer.sender())
                && state.node(transfer.target()).isLive()
                && !holds(guest, copy, transfer.target());
    }

    /** A node that only reboots comes back with its guests. */
    private static String occasionOf(NodeState node) {
        if (node.shutdown() != null) {
            return node.shutdown() == ShutdownPolicy.FREEZE ? "" : "shutdown";
        }
        return node.givesGuestsAway() ? "drain" : "";
    }

    private static LastCopy forOccasion(LastCopy copy, String occasion) {
        return occasion.equals(copy.occasion())
                ? copy
                : new LastCopy(occasion, occasion.isEmpty() && copy.taken(), null, 0);
    }

    private static List<String> lacking(ClusterState state, GuestState guest, LastCopy copy) {
        List<String> others = state.settings().nodes().stream()
                .filter(node -> guest.isTarget(node) && !guest.liveCopies().contains(node) && !holds(guest, copy, node))
                .filter(node -> state.node(node).isLive() && state.node(node).poolTrouble() == null)
                .sorted()
                .toList();
        // With one voter, backups are made from the writer's own last snapshot.
        return others.isEmpty() && state.isAlone() && !copy.taken()
                ? List.of(guest.lastWriter().node())
                : others;
    }

    private static boolean holds(GuestState guest, LastCopy copy, String node) {
        return copy.taken() && (guest.hasFinalSnapshotOn(node) || guest.hasNewestVolumeOn(node));
    }

    /** A target that fails does not hold up the ones after it. Once all were tried, the waits double. */
    private static Optional<String> next(List<String> lacking, LastCopy copy, NodeState writer) {
        LastTransfer last = copy.transfer();
        if (last == null || last.failure() == null || !last.sender().equals(writer.incarnation())) {
            return lacking.stream().findFirst();
        }
        Duration wait = FIRST_RETRY.multipliedBy(1L << Math.min(copy.failures() - 1, MOST_DOUBLINGS));
        boolean isDue = writer.sentAt().minus(last.at()).compareTo(wait) >= 0;
        return lacking.stream()
                .filter(node -> node.compareTo(last.target()) > 0)
                .findFirst()
                .or(() -> lacking.stream().findFirst().filter(_ -> isDue));
    }

    private static void order(Turn turn, GuestState guest, NodeState writer, NodeState target) {
        long epoch = Starts.newestEpochOn(turn.state(), writer, guest);
        turn.decide(
                Rule.OPERATOR,
                new GuestEvent.ReplicateFinal(
                        guest.name(), epoch, writer.name(), writer.incarnation(), target.name(), target.incarnation()));
    }

    /** Whether it is the last copy that has failed, and not what a person has asked for beside it. */
    public static boolean isOfLastCopy(GuestState guest, ReplicaReport.ReplicationFailed failed) {
        LastTransfer transfer = copyOf(guest).transfer();
        return transfer != null
                && transfer.failure() == null
                && transfer.target().equals(failed.target());
    }

    private static void hear(Turn turn, GuestState guest, ReplicaReport report) {
        LastCopy copy = copyOf(guest);
        LastTransfer transfer = copy.transfer();
        if (transfer == null
                || !guest.isAtRest()
                || WENT_BACK.equals(transfer.failure())
                || !guest.hasNewestVolumeOn(report.node())
                || !transfer.sender().equals(report.incarnation())) {
            return;
        }
        if (report instanceof ReplicaReport.ReplicationFailed failed
                && failed.snapshot() == null
                && failed.target().equals(transfer.target())) {
            fail(turn, guest, transfer, StoredText.masked(failed.reason()));
        } else if (report instanceof ReplicaReport.SnapshotTaken taken && taken.last() && !copy.taken()) {
            take(turn, guest, transfer, taken.snapshot());
        }
    }

    /** The target may have reported this snapshot first. Any other replica that is as new shows that the writer's disk went back. */
    private static void take(Turn turn, GuestState guest, LastTransfer transfer, Snapshot last) {
        if (last.epoch() < guest.lastWriter().epoch()) {
            return;
        }
        if (guest.replicas().values().stream()
                .anyMatch(replica -> !replica.id().equals(last.id()) && replica.isAtLeast(last))) {
            fail(turn, guest, transfer, WENT_BACK);
            return;
        }
        if (!last.equals(guest.finalSnapshot())) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.FinalSnapshotKnown(guest.name(), last));
        }
        store(
                turn,
                guest,
                new LastCopy(
                        copyOf(guest).occasion(), true, transfer, copyOf(guest).failures()));
    }

    private static void fail(Turn turn, GuestState guest, LastTransfer transfer, String why) {
        Duration now = turn.state().node(guest.lastWriter().node()).sentAt();
        store(turn, guest, copyOf(guest).with(new LastTransfer(transfer.target(), transfer.sender(), now, why)));
    }

    private static LastCopy copyOf(GuestState guest) {
        return guest.plan().lastCopy() == null ? LastCopy.NONE : guest.plan().lastCopy();
    }

    private static void store(Turn turn, GuestState guest, LastCopy copy) {
        if (!copy.equals(copyOf(guest))) {
            turn.observe(state -> state.withGuest(present(state, guest.name())
                    .edited(edit -> edit.plan = edit.plan.with(GuestPlan::lastCopy, copy))));
        }
    }

    private static GuestState present(ClusterState state, String guest) {
        return Objects.requireNonNull(state.guests().get(guest));
    }
}
