package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.start.Starts;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.PlanProgress;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.ClusterStop.Stage;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The whole cluster off and on. Placement stops the guests in order, and starts none while the stop lasts. */
final class StopRules {

    /** How long the last copies may take, on battery and on mains. */
    static final Duration COPY_TIMEOUT_ON_BATTERY = Duration.ofMinutes(1);

    private static final Duration COPY_TIMEOUT_ON_MAINS = Duration.ofMinutes(10);
    /** A host that was told to go off, and is still there after this, stays. */
    private static final Duration POWER_OFF_TIMEOUT = Duration.ofMinutes(5);

    /** Who wants the stop. All but the first also switch the hosts off. */
    enum Cause {
        PERSON,
        PERSON_WITH_POWER_OFF,
        UPS,
        /** A low battery adds the power-off to a person's stop. */
        PERSON_AND_UPS
    }

    private StopRules() {}

    static Answer stop(Turn turn, String who, boolean powerOff) {
        ClusterState state = turn.state();
        // A repeated power-off is not checked, so that a host whose command has failed may try again.
        boolean isRepeated =
                state.plans().stop() != null && state.plans().stop().powerOff();
        List<String> unwilling = powerOff && !isRepeated
                ? PlanRules.nodes(state, node -> node.isLive() && !mayPowerOff(state, node))
                : List.of();
        if (!unwilling.isEmpty()) {
            return Answer.no(Reason.of(
                    "power-off-not-allowed",
                    "host.yaml on %s has no line 'poweroff'; add it, or leave out --poweroff",
                    String.join(", ", unwilling)));
        }
        return isGoingOff(state)
                ? Answer.yes(Reason.of("already-going-off", "the hosts are going off already"))
                : begin(turn, who, powerOff ? Cause.PERSON_WITH_POWER_OFF : Cause.PERSON);
    }

    static Answer begin(Turn turn, String who, Cause cause) {
        boolean byPerson = cause != Cause.UPS;
        boolean byUps = cause == Cause.UPS || cause == Cause.PERSON_AND_UPS;
        boolean powerOff = cause != Cause.PERSON;
        return PlanRules.accept(
                turn,
                Reason.of("stop-begun", "%s stops the whole cluster", who),
                text -> new PlanEvent.StopChanged(
                        new ClusterStop(
                                who,
                                byPerson,
                                byUps,
                                powerOff,
                                Stage.STOPPING,
                                turn.state().clock().now(),
                                boots(turn.state())),
                        text));
    }

    static Answer start(Turn turn, String who) {
        if (turn.state().plans().stop() == null) {
            return Answer.yes(Reason.of("cluster-not-stopped", "the cluster is not stopped"));
        }
        return isGoingOff(turn.state())
                ? Answer.no(Reason.of(
                        "hosts-going-off", "the hosts are going off; switch them on, and the cluster starts by itself"))
                : end(turn, Reason.of("start-asked", "%s asks for it", who));
    }

    static Answer end(Turn turn, Reason why) {
        return PlanRules.accept(
                turn,
                Reason.of("stop-ended", "the cluster starts again: %s", why),
                text -> new PlanEvent.StopChanged(null, text));
    }

    static boolean isGoingOff(ClusterState state) {
        ClusterStop stop = state.plans().stop();
        if (stop == null || PlanRules.hasPassed(state, stop.since(), POWER_OFF_TIMEOUT)) {
            return false;
        }
        Predicate<NodeState> isYetToGoOff =
                node -> node.isLive() && stop.switchesOff(node.name(), node.incarnation()) && mayPowerOff(state, node);
        return !PlanRules.nodes(state, isYetToGoOff).isEmpty();
    }

    private static boolean mayPowerOff(ClusterState state, NodeState node) {
        return state.plans()
                .host(node)
                .filter(host -> host.facts().mayPowerOff())
                .isPresent();
    }

    static void step(Turn turn) {
        ClusterState state = turn.state();
        ClusterStop stop = state.plans().stop();
        if (stop == null) {
            return;
        }
        Predicate<NodeState> isBack = node ->
                node.isLive() && node.incarnation().boot() > stop.boots().getOrDefault(node.name(), -1L);
        if (PlanRules.isMajority(state, isBack)) {
            boolean mayStart = state.coldStart() == null && !isGoingOff(state) && UpsRules.allowsStart(state, stop);
            if (mayStart) {
                end(
                        turn,
                        Reason.of("hosts-booted", "%s have booted", String.join(", ", PlanRules.nodes(state, isBack))));
            }
        } else if (stop.stage() == Stage.STOPPING
                && state.guests().values().stream().noneMatch(guest -> isYetToStop(state, guest))) {
            advance(
                    turn,
                    stop,
                    Stage.COPYING,
                    Reason.of("stop-copying", "the guests have stopped; last copies are made"));
            state.guests().values().forEach(guest -> orderLastCopies(turn, guest));
        } else if (stop.stage() == Stage.COPYING) {
            finishIfCopied(turn, stop);
        }
    }

    private static boolean isYetToStop(ClusterState state, GuestState guest) {
        boolean isManaged =
                guest.requested() != RequestedState.IGNORED && !(guest.phase() instanceof GuestPhase.Errored);
        return isManaged
                && guest.runners().stream()
                        .map(runner -> state.node(runner.node()))
                        .anyMatch(node -> isWaitedFor(state, node));
    }

    /** A suspect node is soon back or fenced, unless it is disarmed, or is kept on promises. */
    private static boolean isWaitedFor(ClusterState state, NodeState node) {
        boolean isKept = state.hasRules(RulesVersion.V5)
                && !node.promisesEnded()
                && PromiseRules.servicesOf(state, node).isPresent()
                && PromiseRules.isSilentFor(state, node, PromiseRules.WITHOUT_HEARTBEATS);
        boolean isSoonDecided = node.liveness() == Liveness.SUSPECT && !node.isDisarmed() && !isKept;
        return node.isLive() || isSoonDecided;
    }

    private static void orderLastCopies(Turn turn, GuestState guest) {
        for (String target : lackingLastCopy(turn.state(), guest)) {
            NodeState writer = turn.state().node(guest.lastWriter().node());
            turn.decide(
                    Rule.OPERATOR,
                    new GuestEvent.ReplicateFinal(
                            guest.name(),
                            Starts.newestEpochOn(turn.state(), writer, guest),
                            writer.name(),
                            writer.incarnation(),
                            target,
                            turn.state().node(target).incarnation()));
        }
    }

    /** The nodes that can get the last copy of a stopped guest, and do not have it. */
    private static List<String> lackingLastCopy(ClusterState state, GuestState guest) {
        if (!canSendLastCopy(state, guest)) {
            return List.of();
        }
        return PlanRules.nodes(state, node -> canTakeLastCopy(guest, node) && !holdsLastCopy(guest, node.name()));
    }

    private static boolean canSendLastCopy(ClusterState state, GuestState guest) {
        String writer = guest.lastWriter() == null ? null : guest.lastWriter().node();
        boolean hasStopped =
                guest.phase() instanceof GuestPhase.Idle && guest.runners().isEmpty();
        return guest.isWanted()
                && hasStopped
                && !guest.replication().isPaused()
                && guest.hasNewestVolumeOn(writer)
                && state.node(writer).isLive()
                && !guest.asideAsked().containsKey(writer);
    }

    private static boolean canTakeLastCopy(GuestState guest, NodeState node) {
        return node.isLive()
                && node.poolTrouble() == null
                && !guest.liveCopies().contains(node.name())
                && guest.isTarget(node.name());
    }

    private static boolean holdsLastCopy(GuestState guest, String node) {
        return guest.replicas().containsKey(node)
                && guest.plan().isFinal(guest.replicas().get(node), guest.finalSnapshot());
    }

    private static void finishIfCopied(Turn turn, ClusterStop stop) {
        ClusterState state = turn.state();
        boolean isAllCopied = state.guests().values().stream()
                .allMatch(guest -> lackingLastCopy(state, guest).isEmpty());
        if (isAllCopied || PlanRules.hasPassed(state, stop.since(), copyTimeout(state, stop))) {
            advance(turn, stop, Stage.STOPPED, PlanProgress.outcomeOfStop(state));
        }
    }

    private static Duration copyTimeout(ClusterState state, ClusterStop stop) {
        List<String> onBattery =
                PlanRules.nodes(state, node -> state.plans().ups(node).isOnBattery());
        return stop.byUps() || !onBattery.isEmpty() ? COPY_TIMEOUT_ON_BATTERY : COPY_TIMEOUT_ON_MAINS;
    }

    private static void advance(Turn turn, ClusterStop stop, Stage stage, Reason reason) {
        ClusterState state = turn.state();
        Map<String, Long> boots = new HashMap<>(boots(state));
        if (stage == Stage.STOPPED && stop.byUps()) {
            // A host on mains stays on, and counts as back: no returning power would boot it.
            PlanRules.nodes(state, node -> node.isLive() && state.plans().ups(node) == UpsStatus.ONLINE)
                    .forEach(boots::remove);
        }
        turn.decide(
                Rule.OPERATOR,
                reason,
                text -> new PlanEvent.StopChanged(
                        new ClusterStop(
                                stop.who(),
                                stop.byPerson(),
                                stop.byUps(),
                                stop.powerOff(),
                                stage,
                                state.clock().now(),
                                boots),
                        text));
    }

    private static Map<String, Long> boots(ClusterState state) {
        return PlanRules.nodes(state, node -> node.incarnation() != null).stream()
                .collect(Collectors.toMap(
                        node -> node, node -> state.node(node).incarnation().boot()));
    }
}
