package dev.holdfast.simulator.invariant;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Order, strict rules, holds and the limits of balancing, judged from the specifications without the code that places guests. */
public final class PlansAreKept extends Invariant {
    /** Epochs that ended without a report on a disarmed node. */
    private final Set<Long> unheard = new HashSet<>();

    @Override
    public String sentence() {
        return "guests start in order and where their rules allow, and planned work holds what it promises";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        statesLoss(decision.event(), before, after);
        switch (decision.event()) {
            case GuestEvent.StartGuest start
            when start.incoming() == null && before.guests().containsKey(start.guest()) ->
                started(start, before, after);
            case GuestEvent.PromoteReplica promote
            when before.guests().get(promote.guest()).phase() instanceof GuestPhase.Handing -> {}
            case GuestEvent.PromoteReplica promote ->
                placed(after.guests().get(promote.guest()), promote.node(), before, after);
            case GuestEvent.ReplicateFinal move
            when after.guests().get(move.guest()) instanceof GuestState guest
                    && guest.phase() instanceof GuestPhase.Handing -> placed(guest, move.target(), before, after);
            case MirrorEvent.MigrationChanged move
            when move.migration().stage() == Migration.Stage.PREPARING
                    && before.guests().get(move.guest()).openMigration().isEmpty() ->
                placed(
                        after.guests().get(move.guest()),
                        move.migration().target().node(),
                        before,
                        after);
            case GuestEvent.StopGuest stop ->
                require(
                        !stop.failing()
                                || !before.settings().disarmed()
                                || !stop.reason().startsWith("it does not answer:"),
                        stop.summary() + " while the cluster is disarmed");
            case PlanEvent.BalancingChanged changed ->
                balanced(changed.balancing(), before.plans().balancing());
            case PlanEvent.DisarmingChanged changed when changed.disarming() == null -> armed(after);
            default -> {}
        }
    }

    /** Rule D5. A mirror or a last snapshot still loses nothing. */
    private void statesLoss(Event event, ClusterState before, ClusterState after) {
        if (event instanceof GuestEvent.RunnerDischarged ended
                && ended.reportedAt() == null
                && before.node(ended.runner().node()).isDisarmed()) {
            unheard.add(ended.runner().epoch());
        }
        if (event instanceof GuestEvent.PromoteReplica promote
                && promote.dataLoss() != null
                && promote.dataLoss().isPositive()) {
            require(
                    !unheard.contains(
                            after.guests().get(promote.guest()).lastWriter().epoch()),
                    promote.summary() + ", though it may have run on while disarmed");
        }
    }

    private void started(GuestEvent.StartGuest start, ClusterState before, ClusterState after) {
        require(
                before.plans().stop() == null || after.plans().stop() == null,
                start.summary() + " while the cluster is stopped");
        GuestState guest = after.guests().get(start.guest());
        Duration since = Objects.requireNonNullElse(
                guest.plan().waitsSince(), after.clock().now());
        boolean hasWaited = guest.move() != null
                || after.clock().now().minus(since).compareTo(guest.spec().afterLimit()) >= 0;
        for (String name : hasWaited ? guest.spec().requires() : guest.spec().predecessors()) {
            require(
                    Stream.of(before, after)
                            .anyMatch(state -> state.guests().containsKey(name)
                                    && GuestFindings.answers(state.guests().get(name))),
                    start.summary() + " before " + name + " answers");
        }
        if (before.guests().get(start.guest()).destination() == null) {
            placed(guest, start.node(), before, after);
        }
    }

    /** The states are those around a whole input, in which other guests may have moved too. One of them must allow the place. */
    private void placed(GuestState guest, String node, ClusterState before, ClusterState after) {
        PlacementModel model = new PlacementModel(after);
        model.rivals(guest)
                .filter(rival -> rival.mayRunOn(node))
                .forEach(rival -> fail(guest.name() + " comes to " + rival.name() + " on " + node));
        require(
                keepsGroup(model, guest, node) || keepsGroup(new PlacementModel(before), guest, node),
                guest.name() + " comes to " + node + ", and its partners are on " + model.partnerNodes(guest));
    }

    /** It joins a member of its group, or it leads the group to a node that takes all of it. */
    private static boolean keepsGroup(PlacementModel model, GuestState guest, String node) {
        Set<String> partners = model.partnerNodes(guest);
        return partners.isEmpty()
                || partners.contains(node)
                || model.takesGroup(guest, node) && partners.stream().anyMatch(there -> mayLead(model, guest, there));
    }

    /** It failed on its partners' node, or it moves: away from that node, or while that node does not take the group. */
    private static boolean mayLead(PlacementModel model, GuestState guest, String from) {
        return guest.attempts().tried().contains(from)
                || model.hasLiveVolume(guest)
                        && (guest.hasNewestVolumeOn(from)
                                || !model.takesGroup(guest, from)
                                || model.isReserved(guest, from));
    }

    private void balanced(Balancing now, Balancing before) {
        if (now != null
                && before != null
                && !before.moves().isEmpty()
                && !now.moves().isEmpty()
                && !now.moves().equals(before.moves())) {
            require(
                    now.moves().getLast() - before.moves().getLast()
                                    >= before.policy().rest().toSeconds()
                            && now.moves().size() <= before.policy().limit(),
                    "balancing moves at " + now.moves() + " after " + before.moves());
        }
    }

    private void armed(ClusterState state) {
        for (NodeState node : state.nodes().values()) {
            require(
                    state.guestsOn(node.name()).isEmpty()
                            || node.settingsVersion() == state.settings().version(),
                    "the cluster is armed without a word of " + node.name());
        }
    }
}
