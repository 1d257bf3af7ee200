package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Stage;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.GuestService;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.Silence;
import dev.holdfast.core.decide.membership.Testimony;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.Ending;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LastHeard;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Third stage: what can certainly not run any more? Rules R6 and R8. This is the only place where a possible
 * runner is discharged: by the report of exactly that runner, by a fence of its incarnation, by a newer
 * incarnation of its node. Never by a timeout.
 */
public final class Fencing implements Stage {

    @Override
    public void run(Turn turn) {
        if (turn.state().settings() == null) {
            return;
        }
        switch (turn.input().body()) {
            case GuestReport.GuestStopped stopped -> {
                confirmStart(turn, stopped);
                boolean shutDown = stopped.shutDown() && !stopped.asked() && turn.state().hasRules(RulesVersion.V3);
                if (dischargeReported(
                                turn, stopped, shutDown ? Ending.ASKED : endingOf(turn, stopped), proofOf(stopped))
                        && shutDown) {
                    afterShutdown(turn, turn.state().guests().get(stopped.guest()), stopped.node());
                }
            }
            case GuestReport.StartFailed failed -> {
                boolean discharged = dischargeReported(
                        turn, failed, failed.refused() ? Ending.REFUSED : Ending.FAILED, proofOf(failed));
                if (discharged && failed.unready() && turn.state().hasRules(RulesVersion.V3)) {
                    ReadinessRules.passOver(turn, failed.guest(), failed.node());
                }
            }
            case OperatorCommand command -> onCommand(turn, command);
            default -> { }
        }
        if (turn.input().heartbeatLog()) {
            turn.state().nodes().values().forEach(node -> checkSilence(turn, node));
            dischargeSuperseded(turn);
        }
        PowerRules.run(turn);
    }

    /** {@code LastFailures} reads the beginning of the sentence. */
    private static Reason proofOf(GuestReport.GuestStopped report) {
        Object[] values = {report.guest(), report.node(), report.epoch(), report.detail()};
        return report.asked()
                ? Reason.of("guest-stopped", "%s stopped on %s under epoch %s: %s", values)
                : Reason.of("guest-ended", "%s ended by itself on %s under epoch %s: %s", values);
    }

    private static Reason proofOf(GuestReport.StartFailed report) {
        return Reason.of(
                "start-failed",
                "%s did not start on %s under epoch %s: %s",
                report.guest(),
                report.node(),
                report.epoch(),
                report.reason());
    }

    /** What ended has run, even if the news of its start never came: its volume is the newest now. */
    private static void confirmStart(Turn turn, GuestReport.GuestStopped stopped) {
        GuestState guest = turn.state().guests().get(stopped.guest());
        Runner runner = new Runner(stopped.node(), stopped.incarnation(), stopped.epoch());
        boolean unconfirmed = guest != null
                && guest.phase() instanceof GuestPhase.Starting starting
                && starting.runner().equals(runner);
        if (unconfirmed) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.StartConfirmed(guest.name(), runner));
        }
    }

    /** An orderly shutdown from inside is no failure. */
    private static void afterShutdown(Turn turn, GuestState guest, String node) {
        if (guest.isWanted()) {
            boolean stays = guest.spec().restart().onShutdown() == RestartPolicy.OnShutdown.STAY;
            turn.decide(Rule.RESTART_POLICY, new SupervisionEvent.GuestShutDown(guest.name(), node, stays));
            if (stays) {
                turn.decide(Rule.RESTART_POLICY, new GuestEvent.GuestRequested(guest.name(), RequestedState.STOPPED));
            }
        }
    }

    /** False if the report is about no possible runner. */
    private static boolean dischargeReported(Turn turn, GuestReport report, Ending ending, Reason proof) {
        GuestState guest = turn.state().guests().get(report.guest());
        Runner runner = new Runner(report.node(), report.incarnation(), report.epoch());
        if (guest != null && guest.runners().contains(runner)) {
            NodeState node = turn.state().node(report.node());
            // After a long cut, the report may be read before the next heartbeat.
            boolean outlivesLog = node.isDisarmed() || node.guard() != null;
            Duration sentAt = outlivesLog && report.at().compareTo(node.sentAt()) > 0 ? report.at() : node.sentAt();
            turn.decide(Rule.R8_POSSIBLE_RUNNERS, proof, text -> new GuestEvent.RunnerDischarged(
                    guest.name(), runner, ending, sentAt, report.at(), text));
            return true;
        }
        return false;
    }

    private static Ending endingOf(Turn turn, GuestReport.GuestStopped stopped) {
        GuestState guest = turn.state().guests().get(stopped.guest());
        boolean failing = guest != null
                && guest.phase() instanceof GuestPhase.Stopping stopping
                && stopping.failing();
        // The source of a live migration ends by itself.
        boolean migrates = guest != null && guest.openMigration().filter(open -> open.stage() == Migration.Stage.COPYING).isPresent();
        // A stop may have ended while its node's services were away. The next ones report that before they read the order again.
        boolean ordered = turn.state().hasRules(RulesVersion.V4)
                && guest != null
                && guest.phase() instanceof GuestPhase.Stopping stopping
                && stopping.runner().epoch() == stopped.epoch();
        return (stopped.asked() || migrates || ordered) && !failing ? Ending.ASKED : Ending.FAILED;
    }

    /** R6 and V5: K other voters proved a silence of T, and release the node. */
    private static void checkSilence(Turn turn, NodeState node) {
        boolean nothingToFence = node.liveness() == Liveness.ABSENT
                || node.liveness() == Liveness.FENCED
                || stoppedForGood(turn, node);
        if (nothingToFence || !Majority.timeCanProve(turn.state().settings().voters().size())) {
            return;
        }
        Duration needed = Silence.untilFenced(turn.state(), node);
        Predicate<NodeState> releases = witness -> PromiseRules.releases(witness, node.name());
        if (Testimony.provenBy(turn.state(), node, needed, releases) < Majority.WITNESSES) {
            return;
        }
        List<Evidence> evidence = Testimony.of(turn.state(), node).stream()
                .filter(each -> releases.test(turn.state().node(each.witness())))
                .toList();
        Duration proven = Majority.provenByWitnesses(evidence.stream().map(Evidence::proven).toList());
        if (evidence.size() >= Majority.WITNESSES && proven.compareTo(needed) >= 0) {
            fence(
                    turn,
                    node,
                    Rule.R6_SILENCE,
                    evidence,
                    Reason.of(
                            "node-silent",
                            "silent since offset %s; %s prove %s ms, needed %s ms",
                            node.lastOffset(),
                            witnesses(evidence),
                            proven.toMillis(),
                            needed.toMillis()));
        }
    }

    private static Object witnesses(List<Evidence> evidence) {
        return Reason.join(" and ", evidence.stream().map(Evidence::witness).toList());
    }

    /** An orderly stop leaves nothing to prove, unless the log itself is in doubt. */
    private static boolean stoppedForGood(Turn turn, NodeState node) {
        return (node.liveness() == Liveness.STOPPED || turn.state().plans().stop() != null)
                && turn.state().frozen() == null
                && turn.state().guestsOn(node.name()).isEmpty();
    }

    /** Fences the present incarnation of the node, and discharges what ran there. */
    static void fence(Turn turn, NodeState node, Rule rule, List<Evidence> evidence, Reason proof) {
        fence(turn, node, rule, evidence, proof, PromiseRules.lastHeardAt(turn.state(), node));
    }

    /** The state after a fence of the node, if its guard were heard until then. It decides nothing. */
    public static ClusterState supposed(Turn turn, NodeState node, Duration heardUntil) {
        Turn trial = new Turn(turn.state(), turn.input());
        fence(trial, node, Rule.R6_SILENCE, List.of(), Reason.of("fence-supposed", "supposed"), heardUntil);
        return trial.state();
    }

    private static void fence(Turn turn, NodeState node, Rule rule, List<Evidence> evidence, Reason proof, Duration heardUntil) {
        turn.decide(rule, evidence, proof, text -> new NodeEvent.NodeFenced(node.name(), node.incarnation(), text));
        Incarnation fenced = node.incarnation();
        boolean isEndUnknown = node.isDisarmed() || LastHeard.isForgotten(turn.state(), node);
        discharge(
                turn,
                node.name(),
                rule,
                runner -> !runner.incarnation().isNewerThan(fenced),
                runner -> isEndUnknown ? null : GuestService.wroteUntil(turn.state(), node, runner, heardUntil),
                Reason.of("incarnation-fenced", "%s/%s is fenced", node.name(), fenced));
    }

    /** R8: a newer incarnation of the node begins only when nothing of the older one runs (rule R1). */
    private static void dischargeSuperseded(Turn turn) {
        for (NodeState node : turn.state().nodes().values()) {
            if (node.incarnation() != null && turn.state().hasRunnerBefore(node.name(), node.incarnation())) {
                discharge(turn, node.name(), Rule.R1_INCARNATION,
                        runner -> node.incarnation().isNewerThan(runner.incarnation()),
                        _ -> null, Reason.of("new-incarnation", "%s is %s now", node.name(), node.incarnation()));
            }
        }
    }

    private static void discharge(
            Turn turn, String node, Rule rule, Predicate<Runner> which, Function<Runner, Duration> sentAt,
            Reason proof) {
        for (GuestState guest : turn.state().guestsOn(node)) {
            for (Runner runner : guest.runners()) {
                if (runner.node().equals(node) && which.test(runner)) {
                    turn.decide(rule, proof, text -> new GuestEvent.RunnerDischarged(
                            guest.name(), runner, Ending.LOST, sentAt.apply(runner), null, text));
                }
            }
        }
    }

    /** Null unless a guard hears that of the node. */
    private static Reason stillHeard(ClusterState state, String node) {
        List<String> hearing = PromiseRules.hearing(state, node).stream().map(NodeState::name).toList();
        return hearing.isEmpty()
                ? null
                : Reason.of(
                        "guard-heard",
                        "%s is not off: its guard still talks to %s, and its guests run. Switch it off first",
                        node,
                        Reason.join(" and ", hearing));
    }

    /** A person's word that the power is off. Refused for a node that beats: it is certainly not off. */
    private static void onCommand(Turn turn, OperatorCommand command) {
        if (!(command.request() instanceof OperatorCommand.ConfirmOff confirm)
                || turn.state().answered().contains(command.id())) {
            return;
        }
        NodeState node = turn.state().node(confirm.node());
        Reason changed = SeenRule.refusalOf(turn.state(), command);
        Reason refusal = changed != null
                ? changed
                : switch (node.liveness()) {
                    case ABSENT ->
                        turn.state().isNode(confirm.node())
                                ? Reason.of(
                                        "confirm-of-absent-node",
                                        "%s has never beaten: it runs nothing",
                                        confirm.node())
                                : Answer.noNode(turn.state(), confirm.node());
                    case LIVE -> Reason.of("node-not-off", "%s beats: it is not off", confirm.node());
                    case FENCED -> Reason.of("confirm-of-fenced-node", "%s is fenced already", confirm.node());
                    case SUSPECT, LAPSED, STOPPED -> stillHeard(turn.state(), confirm.node());
                };
        if (refusal == null) {
            fence(
                    turn,
                    node,
                    Rule.POWER_OFF,
                    List.of(),
                    Reason.of("power-off-confirmed", "%s confirms that the power is off", command.who()));
            PowerOnRules.confirmedOff(turn, node, command.who());
        }
        Answer answer = refusal == null
                ? Answer.yes(Reason.of("counts-as-off", "node %s counts as powered off. Its guests can start elsewhere", confirm.node())
                        .formerly("%s counts as powered off"))
                : Answer.no(refusal);
        answer.give(turn, command.id(), confirm.node());
    }
}
