package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.PlanProgress;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Switches protection off and on: rules D1 to D4. Each is a version of the settings, so heartbeats show who has taken it on. */
final class DisarmRules {

    private static final Duration LONGEST = Duration.ofDays(7);

    /** The cluster arms itself only when the log has worked for so long. */
    private static final Duration CALM = Duration.ofMinutes(2);

    /** Arming takes at least so long, so that what probes found during the work is read and outdated. */
    private static final Duration PROBES = Duration.ofSeconds(8);

    private DisarmRules() {}

    /** Asked again, it only sets the time anew. */
    static Answer disarm(Turn turn, Duration duration, String who, String why) {
        ClusterState state = turn.state();
        if (!duration.isPositive() || duration.compareTo(LONGEST) > 0) {
            return Answer.no(Reason.of(
                    "disarm-duration", "the time must be more than 0s and at most %s", DurationText.of(LONGEST)));
        }
        Reason obstacle = state.settings().disarmed() ? null : obstacle(state);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        Answer answer = PlanRules.accept(
                turn,
                Reason.of("disarmed-by", "%s disarms the cluster for %s: %s", who, DurationText.of(duration), why),
                text -> new PlanEvent.DisarmingChanged(
                        new Disarming(who, why, state.clock().now().plus(duration)), text));
        set(turn, true, who, stated(why));
        return answer;
    }

    private static Reason obstacle(ClusterState state) {
        List<String> busy = PlanRules.nodes(
                state,
                node -> node.fencingOrNone().cut() != null
                        || node.fencingOrNone().test() != null
                        || state.plans().disarming() == null
                                && node.mayRunWhatItNames()
                                && (!node.isLive()
                                        || node.settingsVersion()
                                                != state.settings().version()));
        if (!busy.isEmpty()) {
            return Reason.of(
                    "nodes-busy",
                    "%s is silent, being fenced or tested, or has older settings; ask again when that is over",
                    String.join(", ", busy));
        }
        if (state.plans().disarming() != null) {
            return null;
        }
        return state.isHalted() ? state.whyHalted() : state.plans().underWay();
    }

    static Answer arm(Turn turn, String who, String why) {
        if (turn.state().plans().disarming() == null) {
            return Answer.yes(Reason.of("already-armed", "the cluster is armed already"));
        }
        set(turn, false, who, stated(why));
        return Answer.yes(
                Reason.of("arming", "the cluster is armed once every node holds its lease again, or is proven off"));
    }

    private static Reason stated(String why) {
        return Reason.of("stated-by-operator", "%s", why);
    }

    private static void set(Turn turn, boolean disarmed, String who, Reason why) {
        if (turn.state().settings().disarmed() != disarmed) {
            turn.decide(
                    Rule.OPERATOR,
                    why,
                    text -> new ClusterEvent.SettingsApplied(
                            turn.state().settings().nextDisarmed(disarmed, who, text)));
            if (!disarmed) {
                postpone(turn, PROBES, Reason.of("armed-by", "%s arms the cluster", who));
            }
        }
    }

    private static void postpone(Turn turn, Duration time, Reason says) {
        Disarming old = turn.state().plans().disarming();
        turn.decide(
                Rule.OPERATOR,
                says,
                text -> new PlanEvent.DisarmingChanged(
                        new Disarming(
                                old.who(), old.why(), turn.state().clock().now().plus(time)),
                        text));
    }

    /** @param passed since the last step; that is long if the log stood still */
    static void step(Turn turn, Duration passed) {
        ClusterState state = turn.state();
        Disarming disarming = state.plans().disarming();
        if (disarming == null) {
            return;
        }
        if (!state.settings().disarmed()) {
            if (PlanProgress.awaited(state).isEmpty()
                    && PlanRules.hasPassed(state, disarming.until(), nextProbes(state))) {
                finish(turn);
            }
        } else if (passed.compareTo(state.settings().timing().logPatience()) > 0
                && PlanRules.hasPassed(state, disarming.until(), CALM.negated())) {
            postpone(
                    turn,
                    CALM,
                    Reason.of(
                            "arming-postponed",
                            "the log stood still, so the cluster stays disarmed for %s",
                            DurationText.of(CALM)));
        } else if (PlanRules.hasPassed(state, disarming.until(), Duration.ZERO)
                && PlanRules.nodes(state, node -> node.mayRunWhatItNames() && !node.isLive())
                        .isEmpty()) {
            // While a node is silent, somebody may still be at the cables.
            set(turn, false, "holdfast", Reason.of("disarm-expired", "the time is over"));
        }
    }

    /** Within this time, each guest that did not answer during the work has been probed again. */
    private static Duration nextProbes(ClusterState state) {
        return state.guests().values().stream()
                .filter(guest -> guest.plan().silent() && guest.phase() instanceof GuestPhase.Running)
                .map(guest -> guest.spec().probe().timing())
                .map(timing -> timing.interval().plus(timing.timeout().multipliedBy(2)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static void finish(Turn turn) {
        turn.decide(
                Rule.OPERATOR,
                Reason.of("armed", "the cluster is armed: every node holds its lease, or is proven off"),
                text -> new PlanEvent.DisarmingChanged(null, text));
        for (GuestState guest : turn.state().guests().values()) {
            if (guest.plan().silent()
                    && guest.isWanted()
                    && guest.supervised().maintenance() == null
                    && guest.phase() instanceof GuestPhase.Running running) {
                turn.decide(
                        Rule.RESTART_POLICY,
                        Reason.of("silent-after-arming", "it does not answer now that the cluster is armed"),
                        text -> GuestEvent.StopGuest.of(guest.name(), running.runner(), true, text));
            }
        }
    }
}
