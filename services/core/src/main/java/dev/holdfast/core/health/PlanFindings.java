package dev.holdfast.core.health;

import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Planned work that is under way, batteries, and rules that are broken. One that fails is also an alert. */
final class PlanFindings {

    /** A cluster that is disarmed for so much longer than was asked needs a person. */
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    private PlanFindings() {}

    static List<Finding> of(ClusterState state) {
        Plans plans = state.plans();
        List<Finding> findings = new ArrayList<>();
        if (plans.disarming() != null) {
            findings.add(disarmed(state, plans.disarming()));
        }
        if (plans.stop() != null) {
            findings.add(ofCluster(
                    plans.stop().byUps(),
                    "The whole cluster is " + (plans.stop().stage() == ClusterStop.Stage.STOPPED ? "" : "being ")
                            + "STOPPED by " + plans.stop().who(),
                    "it starts by itself when " + awaited(state) + ", or with 'cluster start'"));
        }
        if (plans.reboot() != null) {
            findings.add(ofCluster(
                    plans.reboot().trouble() != null,
                    "Rolling reboot by " + plans.reboot().who() + ": " + plans.reboot(),
                    "'cluster reboot --cancel' ends it"));
        }
        state.nodes().values().stream()
                .filter(NodeState::isLive)
                .forEach(node -> plans.host(node)
                        .flatMap(host -> ofHost(node.name(), host.facts()))
                        .ifPresent(findings::add));
        state.guests().values().forEach(guest -> ofRules(state, guest).ifPresent(findings::add));
        return findings;
    }

    private static String awaited(ClusterState state) {
        String charging = state.nodes().values().stream()
                .filter(node -> node.isLive() && state.plans().stop().byUps())
                .filter(node -> state.plans()
                        .host(node)
                        .filter(host -> host.facts().charging())
                        .isPresent())
                .map(NodeState::name)
                .collect(Collectors.joining(", "));
        return charging.isEmpty()
                ? "its hosts have booted"
                : "the UPS of " + charging + " has charged, after 15 minutes at the latest";
    }

    private static Finding disarmed(ClusterState state, Disarming disarming) {
        Duration left = disarming.until().minus(state.clock().now());
        String awaited = String.join(", ", PlanProgress.awaited(state));
        if (!state.settings().disarmed()) {
            return ofCluster(
                    true,
                    "STILL DISARMED: waiting for " + (awaited.isEmpty() ? "the probes" : awaited),
                    awaited.isEmpty()
                            ? "wait until each guest that did not answer has been probed again"
                            : "bring that node back; if it has no power, run 'fence confirm NODE'");
        }
        return ofCluster(
                left.plus(OVERDUE).isNegative(),
                "DISARMED by " + disarming.who() + " (" + disarming.why() + "): no guest fails over or is restarted"
                        + (awaited.isEmpty() ? "" : "; NOT YET on " + awaited + ", whose guests end if it is cut off")
                        + stillOnTheNetwork(state),
                "run 'arm' when the work is done; it arms itself "
                        + (left.isPositive() ? "in " + ClusterHealth.rounded(left) : "when no node is silent"));
    }

    /** A mirror takes a moment to end, and a live migration that began before 'disarm' goes on. */
    private static String stillOnTheNetwork(ClusterState state) {
        String guests = state.guests().values().stream()
                .filter(PlanProgress::needsTheNetwork)
                .map(GuestState::name)
                .collect(Collectors.joining(", "));
        return guests.isEmpty() || !state.hasRules(RulesVersion.V4)
                ? ""
                : "; do NOT pull cables now: the writes of " + guests
                        + " would wait, during a live migration or a mirror";
    }

    private static Optional<Finding> ofHost(String node, HostFacts facts) {
        if (facts.ups().isOnBattery()) {
            return Optional.of(ofCluster(
                    true,
                    "The UPS of " + node + " " + facts.ups().says()
                            + (facts.problem() == null ? "" : "; " + facts.problem()),
                    "restore the power; guests move or stop before the battery is empty"));
        }
        return Optional.ofNullable(facts.problem())
                .map(problem -> ofCluster(
                        true,
                        "Node " + node + ": " + problem,
                        "correct this on " + node + "; nothing is stopped for it"));
    }

    private static Optional<Finding> ofRules(ClusterState state, GuestState guest) {
        return Optional.ofNullable(
                        guest.isWanted() && guest.move() == null && guest.phase() instanceof GuestPhase.Running running
                                ? Reason.originalTextOf(Affinity.broken(
                                        state, guest, running.runner().node()))
                                : null)
                .map(rule -> Finding.warning(
                        Finding.Area.READINESS,
                        guest.name(),
                        "Guest " + guest.name() + " breaks a rule: " + rule,
                        "it moves when a node can take it; 'why " + guest.name() + "' shows which cannot"));
    }

    private static Finding ofCluster(boolean fails, String says, String advice) {
        return new Finding(Finding.Area.PLAN, Finding.CLUSTER, fails, says, advice);
    }
}
