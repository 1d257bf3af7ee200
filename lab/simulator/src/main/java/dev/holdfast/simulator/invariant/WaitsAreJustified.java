package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Liveness: in a repaired cluster a guest waits only for a person, for a lost machine or for a guest that it requires. The reason
 * that the log states is not read. A back-off, {@code afterLimit} and the wait of a cold start end, so they justify nothing.
 */
public final class WaitsAreJustified extends Invariant {

    /** A replica is much newer than another if it leads by two intervals and this. */
    private static final Duration TRANSFER = Duration.ofSeconds(5);

    /** Nodes keep the volumes of a removed guest. They refuse to start an empty one of that name, until a person decides. */
    private final Set<String> removed = new HashSet<>();

    @Override
    public String sentence() {
        return "in a repaired cluster no guest waits while its order and its rules let it start on some node";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        if (decision.event() instanceof GuestEvent.GuestRemoved gone) {
            removed.add(gone.guest());
        }
    }

    @Override
    public Optional<String> pending(ClusterState state) {
        return state.guests().values().stream()
                .filter(guest -> guest.isWanted() && guest.waiting() != null)
                .filter(guest ->
                        guest.phase() instanceof GuestPhase.Idle || guest.phase() instanceof GuestPhase.Promoted)
                .filter(guest -> !meetsOldVolume(guest) && !meetsOldFloor(state, guest))
                .flatMap(guest -> freeNode(state, guest)
                        .map(node -> guest.name() + " could start on " + node + ", but waits for " + guest.waiting())
                        .stream())
                .findFirst();
    }

    private boolean meetsOldVolume(GuestState guest) {
        boolean neverRan = guest.lastWriter() == null || !guest.lastWriter().confirmed();
        return removed.contains(guest.name()) && neverRan && !guest.liveCopies().isEmpty();
    }

    /** Before rules 4, a move could go on for ever under an epoch that its target refuses. Such journals must replay as they are. */
    private static boolean meetsOldFloor(ClusterState state, GuestState guest) {
        return !state.hasRules(RulesVersion.V4)
                && !new PlacementModel(state).isBound(guest)
                && guest.handFailures() > 0
                && guest.liveCopies().size() > 1;
    }

    /** A node on which the guest could start without a person's word; empty if it has to wait. */
    static Optional<String> freeNode(ClusterState state, GuestState guest) {
        PlacementModel model = new PlacementModel(state);
        if (state.isHalted()
                || state.isHeld()
                || !guest.runners().isEmpty()
                || !guest.spec().requires().stream().allMatch(model::answers)
                || awaitsWriter(state, guest)) {
            return Optional.empty();
        }
        return state.settings().nodes().stream()
                .filter(node -> model.takes(guest, node) && suitsGroup(model, guest, node))
                .filter(node -> guest.rollback()
                        .flatMap(guest::snapshot)
                        .filter(named -> !named.nodes().contains(node))
                        .isEmpty())
                .filter(node -> guest.lastWriter() == null
                        || model.hasLiveVolume(guest)
                                && !guest.isDamagedOn(guest.lastWriter().node())
                        || guest.acceptsAnyLoss()
                        || losesLittle(state, guest, node))
                .findFirst();
    }

    /** Its newest volume is on a node that a person has stopped, or a live migration has lost both of its ends. */
    private static boolean awaitsWriter(ClusterState state, GuestState guest) {
        if (guest.lastWriter() == null || guest.lossAccepted()) {
            return false;
        }
        NodeState node = state.node(guest.lastWriter().node());
        boolean isStopped =
                node.liveness() == Liveness.STOPPED || node.isLive() && node.shutdown() == ShutdownPolicy.FREEZE;
        return isStopped && guest.hasNewestVolumeOn(node.name())
                || guest.openMigration().isPresent() && !node.isLive();
    }

    /** It joins its partners. Without any, it leaves a live volume only for a node to which they can follow. */
    private static boolean suitsGroup(PlacementModel model, GuestState guest, String node) {
        Set<String> partners = model.partnerNodes(guest);
        if (!partners.isEmpty()) {
            return partners.equals(Set.of(node));
        }
        return guest.hasNewestVolumeOn(node) || !model.hasLiveVolume(guest) || model.takesGroup(guest, node);
    }

    /** Whether the replica there is within the guest's limit, and no live node has a much newer one. */
    private static boolean losesLittle(ClusterState state, GuestState guest, String node) {
        Snapshot own = guest.replicas().get(node);
        if (guest.isMirroredOn(node)) {
            return true;
        }
        Duration usual = guest.spec().replication().interval().multipliedBy(2).plus(TRANSFER);
        return isWithinLimit(state, guest, own)
                && guest.replicas().keySet().stream()
                        .filter(other -> state.node(other).isLive())
                        .map(guest.replicas()::get)
                        .noneMatch(other -> other.epoch() > own.epoch()
                                || other.epoch() == own.epoch()
                                        && other.takenAt()
                                                        .compareTo(own.takenAt().plus(usual))
                                                > 0);
    }

    private static boolean isWithinLimit(ClusterState state, GuestState guest, Snapshot replica) {
        Duration limit = guest.spec().lossLimit();
        if (limit == null) {
            return true;
        }
        LastWriter writer = guest.lastWriter();
        if (writer.lastSentAt() == null
                || !writer.node().equals(replica.owner())
                || !writer.incarnation().equals(replica.ownerIncarnation())) {
            return false;
        }
        Duration spare = limit.minus(state.settings().timing().beat());
        return !spare.isNegative()
                && writer.lastSentAt().compareTo(replica.takenAt().plus(spare)) <= 0;
    }
}
