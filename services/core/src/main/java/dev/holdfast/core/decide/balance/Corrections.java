package dev.holdfast.core.decide.balance;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.Migrations;
import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Moves running guests that break a strict rule, or whose drained node takes guests again. */
public final class Corrections {

    private Corrections() {}

    /** Of two that break a rule, the one with the lower priority moves, or else one that prefers another node. */
    public static void run(Turn turn) {
        List<String> concerned = new ArrayList<>();
        for (GuestState guest : turn.state().guests().values()) {
            if (guest.plan().home() != null || isMisplaced(turn.state(), guest)) {
                concerned.add(guest.name());
            }
        }
        concerned.sort(Comparator.comparing(
                turn.state().guests()::get,
                Comparator.comparing(guest ->
                        Affinity.place(guest) != null && Candidates.rankOf(guest, Affinity.place(guest)) > 0)));
        for (String name :
                List.copyOf(GuestOrdering.byPriority(turn.state(), concerned)).reversed()) {
            GuestState guest = turn.state().guests().get(name);
            if (mayMove(turn.state(), guest)) {
                correct(turn, guest);
            }
        }
    }

    private static boolean isMisplaced(ClusterState state, GuestState guest) {
        boolean hasRule = !guest.spec().nodes().together().isEmpty()
                || !guest.spec().nodes().apart().isEmpty()
                || !state.guestsNaming(guest.name()).isEmpty();
        return hasRule
                && guest.phase() instanceof GuestPhase.Running running
                && broken(state, guest, running.runner().node()) != null;
    }

    /** The strict rule for which it has to leave the node; null for none. */
    private static Reason broken(ClusterState state, GuestState guest, String node) {
        Reason broken = Affinity.broken(state, guest, node);
        return broken != null
                ? broken
                : leftBehind(state, guest, node).map(Affinity::partnerElsewhere).orElse(null);
    }

    /** A partner that runs elsewhere and will not follow to the node, because its replication is paused. */
    private static Optional<GuestState> leftBehind(ClusterState state, GuestState guest, String node) {
        if (!state.hasRules(RulesVersion.V4)) {
            return Optional.empty();
        }
        return Affinity.group(state, guest).stream()
                .skip(1)
                .filter(other -> other.isWanted() && other.replication().isPaused())
                .filter(other -> other.phase() instanceof GuestPhase.Running running
                        && state.node(running.runner().node()).isLive())
                .filter(other -> !node.equals(Affinity.place(other)) && !hasFreshReplica(other, node))
                .findFirst();
    }

    private static boolean hasFreshReplica(GuestState guest, String node) {
        return guest.replicas().containsKey(node)
                && guest.replicas().get(node).epoch() == guest.lastWriter().epoch();
    }

    /** Whether it is well, nobody works on it, and no guest that it shares a strict rule with is under way. */
    public static boolean mayMove(ClusterState state, GuestState guest) {
        Duration rest = guest.plan().restsUntil();
        return guest.isWanted()
                && guest.phase() instanceof GuestPhase.Running running
                && running.answering()
                && state.node(running.runner().node()).isLive()
                && guest.supervised().maintenance() == null
                && (rest == null || state.clock().now().compareTo(rest) >= 0)
                && Affinity.group(state, guest).stream()
                        .flatMap(member -> Stream.concat(
                                Stream.of(member), Affinity.partners(state, member, NodeRules::apart).stream()))
                        .noneMatch(Corrections::isUnderWay);
    }

    /** Whether it is moving or starting. */
    public static boolean isUnderWay(GuestState guest) {
        return guest.isWanted()
                && guest.waiting() == null
                && (guest.move() != null
                        || guest.openMigration().isPresent()
                        || !(guest.phase() instanceof GuestPhase.Running));
    }

    /** Whether the node takes it, little is left to send there, and its partners can follow. */
    public static boolean isReadyFor(ClusterState state, GuestState guest, String node) {
        return Candidates.refusalOf(state, guest, node) == null
                && hasFreshReplica(guest, node)
                && leftBehind(state, guest, node).isEmpty();
    }

    /** Whether nothing keeps it from going back to the node that it left for a drain. */
    public static boolean isAboutToReturn(ClusterState state, GuestState guest) {
        String home = guest.plan().home();
        return home != null && !guest.mayRunOn(home) && mayMove(state, guest) && isReadyFor(state, guest, home);
    }

    private static void correct(Turn turn, GuestState guest) {
        ClusterState state = turn.state();
        String node = Affinity.place(guest);
        Reason broken = broken(state, guest, node);
        boolean onlyLive = broken == null && Migrations.goesOnlyLive(state, guest);
        Candidates.of(state, guest, node).ranked().stream()
                .filter(other -> broken != null || other.equals(guest.plan().home()))
                .filter(other ->
                        isReadyFor(state, guest, other) && Affinity.refusalOfGroup(state, guest, other) == null)
                .findFirst()
                .ifPresent(to -> turn.decide(
                        Rule.PLACEMENT,
                        broken != null ? broken : Reason.of("back-after-drain", "it ran there before the drain"),
                        text -> new GuestEvent.MoveBegun(
                                guest.name(), new Move(Move.Purpose.SWITCHOVER, to, false, 0, text, onlyLive))));
    }
}
