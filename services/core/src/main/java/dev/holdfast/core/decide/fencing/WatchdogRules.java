package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.FencingChangeRule;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.VoterSync;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.WatchdogEvent.WatchdogJudged;
import dev.holdfast.core.event.WatchdogEvent.WatchdogTestBegun;
import dev.holdfast.core.fold.WatchdogFold;
import dev.holdfast.core.guard.UnfedBeats;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.guard.WatchdogTrial;
import dev.holdfast.core.guard.WatchdogVerdict;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.function.Function;

/**
 * The test of a watchdog device. The node is in maintenance from its begin to its end.
 *
 * <pre>
 * guests move away --none is left, all voters live--> ordered --heartbeats say "not fed"--> measured by the node's clock
 * measured --a new boot; the last heartbeat came within wd + margin--> passed
 * measured --a new boot after a later heartbeat; or heartbeats for 3 x wd--> refused
 * any step --anything else, or too long a wait--> no result
 * </pre>
 */
public final class WatchdogRules {

    /** More than any guest has to stop. */
    private static final Duration MOVED_WITHIN = Duration.ofMinutes(15);

    private static final Duration OBEYED_WITHIN = Duration.ofSeconds(30);
    private static final Duration BACK_WITHIN = Duration.ofMinutes(30);
    /** Some iTCO_wdt hardware resets at the second expiry. The test waits long enough to show that. */
    private static final int NEVER_AFTER_TIMEOUTS = 3;

    private WatchdogRules() {}

    public static Answer answer(Turn turn, NodeState node, OperatorCommand command) {
        Reason refusal = refusalOf(turn.state(), node);
        if (refusal != null) {
            return Answer.no(refusal);
        }
        String device = WatchdogDevice.nameIn(node.guardKind());
        turn.decide(
                Rule.WATCHDOG,
                new WatchdogTestBegun(
                        node.name(),
                        new WatchdogTrial(
                                command.id(),
                                device,
                                node.incarnation(),
                                !node.maintenance(),
                                false,
                                turn.state().clock().now(),
                                null)));
        if (!node.maintenance()) {
            turn.decide(Rule.WATCHDOG, new NodeEvent.MaintenanceBegun(node.name()));
        }
        return Answer.yes(Reason.of(
                "watchdog-test-begun",
                "%s gives its guests away, then stops feeding %s, which must reset it",
                node.name(),
                device));
    }

    public static void run(Turn turn) {
        if (turn.input().body() instanceof Heartbeat beat
                && saysNotFed(turn.state().node(beat.node()), beat)) {
            turn.observe(state -> WatchdogFold.unfed(state, beat.node(), beat.sentAt(), beat.wd()));
        }
        for (NodeState node : turn.state().nodes().values()) {
            if (trialOf(node) != null) {
                followGuard(turn, node);
                NodeState now = turn.state().node(node.name());
                step(turn, now, trialOf(now));
            }
        }
    }

    /** A machine whose guard asks for promises is not reset yet, though its heartbeats may have ended. */
    private static void followGuard(Turn turn, NodeState node) {
        if (isMeasured(turn.state(), node)) {
            Duration heardAt = PromiseRules.lastHeardAt(turn.state(), node);
            if (heardAt.compareTo(trialOf(node).unfed().last()) > 0) {
                turn.observe(state -> WatchdogFold.unfed(
                        state, node.name(), heardAt, trialOf(node).unfed().wd()));
            }
        }
    }

    private static boolean isMeasured(ClusterState state, NodeState node) {
        WatchdogTrial trial = trialOf(node);
        return state.hasRules(RulesVersion.V4)
                && trial.unfed() != null
                && node.incarnation().equals(trial.incarnation());
    }

    private static Reason refusalOf(ClusterState state, NodeState node) {
        for (NodeState other : state.nodes().values()) {
            if (FencingChangeRule.busy(other) != null) {
                return Reason.of("wait-for-power", "%s; wait until that is over", FencingChangeRule.busy(other));
            }
            if (trialOf(other) != null) {
                return Reason.of(
                        "watchdog-test-under-way",
                        "the watchdog of %s is being tested; wait until that is over",
                        other.name());
            }
        }
        if (!node.isLive()) {
            return Reason.of(
                    "watchdog-needs-live-node",
                    "%s is %s; only a live node can be tested",
                    node.name(),
                    node.liveness().word());
        }
        if (!WatchdogDevice.isNamedBy(node.guardKind())) {
            return Reason.of(
                    "no-watchdog",
                    "%s has no watchdog device; set 'watchdog' in its node.yaml and restart it",
                    node.name());
        }
        Reason obstacle = obstacleToReset(state);
        if (obstacle != null) {
            return obstacle;
        }
        for (GuestState guest : state.guestsOn(node.name())) {
            Candidates others = Candidates.of(state, guest, node.name());
            if (guest.isWanted() && others.best() == null) {
                return Reason.of(
                        "stop-guest-first",
                        "no node can take %s, so stop it first: %s",
                        guest.name(),
                        Reason.join("; ", others.refused()));
            }
        }
        return null;
    }

    /** Why no machine may be lost on purpose now; null if one may. */
    private static Reason obstacleToReset(ClusterState state) {
        if (state.frozen() != null) {
            return Reason.of(
                    "cluster-frozen",
                    "the cluster is frozen: %s",
                    state.frozen().reason());
        }
        return state.settings().voters().stream()
                .filter(voter -> !state.node(voter).isLive())
                .findFirst()
                .map(voter -> Reason.of(
                        "watchdog-needs-all-voters", "%s is not live, and the test takes one more machine away", voter))
                .orElse(null);
    }

    private static void step(Turn turn, NodeState node, WatchdogTrial trial) {
        Duration waited = turn.state().clock().now().minus(trial.since());
        boolean rebooted =
                node.incarnation().boot() > trial.incarnation().boot() && !node.isOfMachineBefore(trial.incarnation());
        boolean ended = node.liveness() == Liveness.LAPSED || node.liveness() == Liveness.STOPPED;
        if (rebooted && trial.unfed() != null) {
            judgeReset(turn, node, trial);
        } else if (ended || !node.incarnation().equals(trial.incarnation())) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of("watchdog-test-interrupted", "%s stopped, restarted or lost its lease", node.name()));
        } else if (!node.maintenance()) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of("maintenance-turned-off", "the maintenance of %s was turned off", node.name()));
        } else if (!trial.ordered()) {
            awaitGuests(turn, node, trial, waited);
        } else {
            awaitReset(turn, node, trial, waited);
        }
    }

    private static void awaitGuests(Turn turn, NodeState node, WatchdogTrial trial, Duration waited) {
        ClusterState state = turn.state();
        boolean empty = node.running().isEmpty() && state.guestsOn(node.name()).isEmpty();
        Reason obstacle =
                empty ? obstacleToReset(state) : Reason.of("guests-still-there", "guests are still on %s", node.name());
        obstacle = obstacle != null ? obstacle : VoterSync.whyNeeded(state, node.name());
        if (obstacle == null && node.isLive()) {
            turn.decide(
                    Rule.WATCHDOG,
                    new WatchdogTestBegun(
                            node.name(), trial.orderedAt(state.clock().now())));
        } else if (waited.compareTo(MOVED_WITHIN) > 0) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of(
                            "watchdog-test-timeout",
                            "after %s %s",
                            DurationText.of(MOVED_WITHIN),
                            obstacle == null ? Reason.of("still-silent", "it is silent") : obstacle));
        }
    }

    private static void awaitReset(Turn turn, NodeState node, WatchdogTrial trial, Duration waited) {
        UnfedBeats unfed = trial.unfed();
        if (unfed == null && waited.compareTo(OBEYED_WITHIN) > 0) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of(
                            "still-feeding",
                            "%s did not report that it stopped feeding; see its logs/node.log",
                            node.name()));
        } else if (unfed != null
                && unfed.lasted().compareTo(never(unfed, turn.state().settings().timing())) > 0) {
            judge(
                    turn,
                    node,
                    trial,
                    false,
                    Reason.of(
                            "no-reset",
                            "no reset %s after the last feed; its timeout is %s",
                            DurationText.of(unfed.lasted()),
                            DurationText.of(unfed.wd())));
        } else if (waited.compareTo(BACK_WITHIN) > 0) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of(
                            "not-back-after-reset",
                            "%s fell silent and was not back after %s",
                            node.name(),
                            DurationText.of(BACK_WITHIN)));
        }
    }

    private static Duration never(UnfedBeats unfed, Timing timing) {
        return unfed.wd().multipliedBy(NEVER_AFTER_TIMEOUTS).plus(timing.margin());
    }

    private static void judgeReset(Turn turn, NodeState node, WatchdogTrial trial) {
        Timing timing = turn.state().settings().timing();
        UnfedBeats unfed = trial.unfed();
        Duration limit = unfed.wd().plus(timing.margin());
        Reason seen = Reason.of(
                "last-heartbeat-after-feed",
                "the last heartbeat before the reset came %s after the last feed",
                DurationText.of(unfed.lasted()));
        if (unfed.lasted().plus(timing.beat()).plus(WatchdogDevice.TIME_TO_KILL).compareTo(unfed.wd()) < 0) {
            abandon(
                    turn,
                    node,
                    trial,
                    Reason.of(
                            "reset-too-early", "%s, too early for a timeout of %s", seen, DurationText.of(unfed.wd())));
        } else {
            judge(
                    turn,
                    node,
                    trial,
                    unfed.lasted().compareTo(limit) <= 0,
                    Reason.of(
                            "reset-measured",
                            "%s (timeout %s, limit %s)",
                            seen,
                            DurationText.of(unfed.wd()),
                            DurationText.of(limit)));
        }
    }

    private static void judge(Turn turn, NodeState node, WatchdogTrial trial, boolean passed, Reason result) {
        end(
                turn,
                node,
                trial,
                result,
                text -> new WatchdogJudged(
                        node.name(),
                        trial.commandId(),
                        new WatchdogVerdict(trial.device(), trial.incarnation(), passed, text),
                        null));
    }

    private static void abandon(Turn turn, NodeState node, WatchdogTrial trial, Reason why) {
        end(turn, node, trial, why, text -> new WatchdogJudged(node.name(), trial.commandId(), null, text));
    }

    private static void end(
            Turn turn, NodeState node, WatchdogTrial trial, Reason reason, Function<String, Event> judged) {
        turn.decide(Rule.WATCHDOG, reason, judged);
        if (trial.ownsMaintenance() && node.maintenance()) {
            turn.decide(Rule.WATCHDOG, new NodeEvent.MaintenanceEnded(node.name()));
        }
    }

    /** Only a heartbeat that was accepted as the node's newest counts. */
    private static boolean saysNotFed(NodeState node, Heartbeat beat) {
        WatchdogTrial trial = trialOf(node);
        return trial != null
                && trial.ordered()
                && beat.incarnation().equals(trial.incarnation())
                && beat.sentAt().equals(node.sentAt())
                && beat.guardKind().equals(WatchdogDevice.notFed(trial.device()));
    }

    private static WatchdogTrial trialOf(NodeState node) {
        return node.watchdog() == null ? null : node.watchdog().trial();
    }
}
