package dev.holdfast.core.health;

import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.Finding.Area;
import dev.holdfast.core.readiness.CopyFailures;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is not well with a guest and its copies.
 *
 * <p>Alerts are decided by these conditions and limits, and a replay compares them: see {@link ClusterHealth}.
 */
public final class GuestFindings {

    private static final int TOO_LATE = 10;

    /** What a transfer and the news of it may take on top. */
    private static final Duration ON_ITS_WAY = Duration.ofSeconds(5);

    /** How the decision maker begins the reason of a guest that is tried again later. */
    private static final String NEXT_TRY = "failure ";

    private final HealthFacts facts;

    GuestFindings(HealthFacts facts) {
        this.facts = facts;
    }

    List<Finding> of(GuestState guest) {
        List<Finding> findings = new ArrayList<>();
        service(guest, findings);
        findings.addAll(SupervisionFindings.of(facts.state(), guest));
        links(guest, findings);
        damage(guest, findings);
        findings.addAll(ScrubFindings.of(facts.state(), guest));
        copies(guest, findings);
        findings.addAll(BackupFindings.of(facts.state(), guest));
        return findings;
    }

    /** Whether it runs, and its probe says so. */
    public static boolean answers(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running && running.answering();
    }

    /** Whether it waits for something before it can be started. */
    public static boolean isStuck(GuestState guest) {
        return guest.waiting() != null && guest.runners().isEmpty();
    }

    private void service(GuestState guest, List<Finding> findings) {
        String name = guest.name();
        HealthFacts.Failure failure = facts.failures().get(name);
        String why = failure == null ? "" : "; it failed on " + failure.node() + ": " + failure.why();
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            if (guest.requested() != RequestedState.STARTED && errored.stuck() == null) {
                return;
            }
            findings.add(failed(name, "is in error: " + because(errored.reason(), failure) + SupervisionFindings.retry(facts.state(), guest),
                    "fix the cause, then run 'guest clear " + name + "'" + printed(name, failure)));
        } else if (!guest.isWanted() || SupervisionFindings.isWorkedOn(facts.state(), guest)) {
            return;
        } else if (guest.phase() instanceof GuestPhase.Running running && !running.answering() && guest.supervised().alive() != null
                && facts.state().node(running.runner().node()).isLive()) {
            findings.add(failed(name, SupervisionFindings.alive(guest.supervised().alive()),
                    "'guest console " + name + "' shows what it does; 'guest maintenance on " + name + "' gives it more time"));
        } else if (PlannedChange.isUnderWay(guest, facts)) {
            if (PlannedChange.takesLong(guest, facts)) {
                findings.add(Finding.warning(Area.GUEST, name, "Guest " + name + " " + underWay(guest.phase())
                        + ", and this is taking too long", "'events --guest " + name + "' shows the progress"));
            }
        } else if (isStuck(guest)) {
            findings.add(failed(name, "waits: " + waiting(guest.waiting().reason(), failure),
                    "'why " + name + "' shows details" + printed(name, failure)));
        } else if (guest.phase() instanceof GuestPhase.Running running && !running.answering()) {
            Duration within = guest.spec().probe().timing()
                    .after(guest.attempts().inAll(guest.spec().restart())).startWithin();
            findings.add(failed(name, "runs on " + running.runner().node() + " and does not answer" + why,
                    "it must answer within " + DurationText.of(within) + " of its start; if it needs longer, 'guest set " + name
                            + " probe.startWithin=10m' applies at once" + printed(name, failure)));
        } else if (guest.phase() instanceof GuestPhase.Running running) {
            Reason notServing = OnPromises.whyNotServing(facts.state(), guest).orElse(null);
            if (notServing != null) {
                findings.add(failed(name, "does not serve on " + running.runner().node() + ": " + notServing.originalText(),
                        "it fails over by itself only if that is safe for all guests there; otherwise repair the node, or run "
                                + "'fence end-promises " + running.runner().node() + "'"));
            } else if (!facts.state().node(running.runner().node()).isLive() && OnPromises.of(facts.state(), guest).isEmpty()) {
                findings.add(failed(name, "ran on " + running.runner().node() + ", which is not live",
                        facts.state().node(running.runner().node()).isDisarmed()
                                ? "it may well run on; if that node has no power, run 'fence confirm " + running.runner().node() + "'"
                                : "it starts elsewhere once that node is fenced"));
            }
        } else {
            findings.add(failed(name, underWay(guest.phase()) + why,
                    "'events --guest " + name + "' shows the progress" + printed(name, failure)));
        }
    }

    /** The probe asks from the guest's own node, so it answers without a cable too. */
    private void links(GuestState guest, List<Finding> findings) {
        for (NodeState node : facts.state().nodes().values()) {
            String refusal = Reason.originalTextOf(GuestLinks.refusal(guest.spec(), node));
            if (refusal == null || !guest.isWanted() || !node.isLive() || !guest.allows(node.name())) {
                continue;
            }
            String check = "check cable, switch and 'ip link' on " + node.name();
            findings.add(guest.mayRunOn(node.name())
                    ? failed(guest.name(), "is cut off from its clients: " + refusal,
                            check + "; it moves once another node has a link and a replica")
                    : Finding.warning(Area.GUEST, guest.name(), "Guest " + guest.name() + " cannot run on " + node.name() + ": " + refusal,
                            check + ", or leave the node out of nodes.allowed"));
        }
    }

    /** What to mend stands before how often that was tried. */
    public static String because(String reason, HealthFacts.Failure failure) {
        return failure == null ? reason : failure.why() + " (on " + failure.node() + "; " + reason + ")";
    }

    /** Why it waits. If that is the next try after a failure, what failed stands first. */
    public static String waiting(String stored, HealthFacts.Failure failure) {
        String reason = PlainReason.of(stored);
        if (failure == null) {
            return reason;
        }
        return stored.startsWith(NEXT_TRY)
                ? because(reason, failure)
                : reason + "; it failed on " + failure.node() + ": " + failure.why();
    }

    private static Finding failed(String guest, String says, String advice) {
        return Finding.failure(Area.GUEST, guest, "Guest " + guest + " " + says, advice);
    }

    /** Only a program that was started has printed anything. */
    private static String printed(String guest, HealthFacts.Failure failure) {
        return failure == null || !failure.ran()
                ? ""
                : "; its output is in logs/guest-" + guest + ".log of node " + failure.node();
    }

    private static String underWay(GuestPhase phase) {
        return switch (phase) {
            case GuestPhase.Idle _ -> "does not run";
            case GuestPhase.Promoting(long _, String node, var _) -> "does not run yet: its replica on " + node + " is being promoted";
            case GuestPhase.Promoted(long _, String node, var _) -> "does not run yet: its replica on " + node + " is promoted";
            case GuestPhase.Starting(var runner) -> "is being started on " + runner.node();
            case GuestPhase.Running(var runner, boolean _, var _) -> "runs on " + runner.node();
            case GuestPhase.Stopping(var runner, boolean failing) -> failing
                    ? "did not answer on " + runner.node() + " and is being restarted"
                    : "is being stopped on " + runner.node();
            case GuestPhase.Handing handing -> "is moving from " + handing.source() + " to " + handing.target();
            case GuestPhase.Errored errored -> "is in error: " + errored.reason();
        };
    }

    private static void damage(GuestState guest, List<Finding> findings) {
        for (String node : guest.volumes().damaged().keySet()) {
            findings.add(guest.hasNewestVolumeOn(node)
                    ? Finding.failure(Area.COPIES, guest.name(), damage(guest, node),
                            "check the disk of " + node + "; the guest goes on there if the volume returns before a copy is promoted")
                    : Finding.warning(Area.COPIES, guest.name(), damage(guest, node),
                            "check the disk of " + node + "; what the volume holds becomes a branch once it can be read"));
        }
    }

    /** What is wrong with its volume on that node. */
    public static String damage(GuestState guest, String node) {
        return "The volume of guest " + guest.name() + " on node " + node + " is damaged: " + guest.volumes().damaged().get(node);
    }

    /** By the freshest copy and by each: one that is late makes the next failover of two lose more. */
    private void copies(GuestState guest, List<Finding> findings) {
        Replication replication = guest.replication();
        if (replication.isPaused()) {
            Replication.Hold hold = replication.hold();
            findings.add(Finding.warning(Area.COPIES, guest.name(),
                    "NOT COPIED: " + guest.name() + ", replication paused by " + hold.who()
                            + (hold.why().isBlank() ? "" : ": " + hold.why())
                            + "; a failover would lose everything since its last copy",
                    "'replicate resume " + guest.name() + "'"));
        }
        if (lacksMirror(guest) && !replication.isPaused() && !facts.state().isAlone()) {
            findings.add(Finding.warning(Area.COPIES, guest.name(),
                    "Guest " + guest.name() + " writes to one node alone (" + mirror(guest) + ")",
                    "it is mirrored again by itself once another node can take its writes"));
        }
        Set<String> failing = failing(guest, findings);
        Map<String, Duration> behind = facts.copies().getOrDefault(guest.name(), Map.of());
        if (behind.isEmpty() && !(guest.phase() instanceof GuestPhase.Running)) {
            return;
        }
        Duration interval = guest.spec().replication().interval();
        Duration youngest = behind.values().stream().min(Duration::compareTo).orElse(Duration.ZERO);
        // That a node is away is said of the node.
        List<String> late = behind.entrySet().stream()
                .filter(copy -> facts.state().node(copy.getKey()).isLive() && !failing.contains(copy.getKey()))
                .filter(copy -> copy.getValue().compareTo(after(interval, CopyFailures.LATE)) > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        String problem = CopyFailures.problem(replication);
        String advice = advice(guest);
        if (youngest.compareTo(after(interval, TOO_LATE)) > 0) {
            findings.add(Finding.failure(Area.COPIES, guest.name(),
                    "Guest " + guest.name() + " has no copy younger than " + ClusterHealth.rounded(youngest)
                            + " on any other node" + problem,
                    advice));
        } else if (!late.isEmpty() || !problem.isEmpty()) {
            findings.add(Finding.warning(Area.COPIES, guest.name(),
                    "Guest " + guest.name() + (late.isEmpty() ? " may have no new copies"
                            : " has no new copy on " + String.join(", ", late)) + problem,
                    advice));
        }
    }

    /** Live nodes to which copying fails again and again. One may hold each copy and lack the key to run on it. */
    private Set<String> failing(GuestState guest, List<Finding> findings) {
        Set<String> failing = new HashSet<>();
        if (guest.phase() instanceof GuestPhase.Running && !guest.replication().isPaused()) {
            guest.replication().targets().forEach((node, target) -> {
                if (target.failures() > CopyFailures.LATE && facts.state().node(node).isLive() && guest.isTarget(node)) {
                    failing.add(node);
                    findings.add(Finding.warning(Area.COPIES, guest.name(),
                            "Guest " + guest.name() + ": " + target.failures() + " copies to " + node + " failed in a row: "
                                    + target.reason(),
                            advice(guest)));
                }
            });
        }
        return failing;
    }

    /** Whether its copy on that node, which is so far behind, is late or fails again and again. */
    public static boolean isLate(GuestState guest, String node, Duration behind) {
        return CopyFailures.keepsFailing(guest, node) || behind.compareTo(after(guest.spec().replication().interval(), CopyFailures.LATE)) > 0;
    }

    /** Whether it runs and should be mirrored, and only one node has its newest writes. */
    public static boolean lacksMirror(GuestState guest) {
        return guest.spec().replication().isSynchronous()
                && guest.phase() instanceof GuestPhase.Running
                && guest.completeMirror().isEmpty()
                && guest.openMigration().filter(open -> !open.isBeforeSwitch()).isEmpty();
    }

    /** How the mirror of a guest that runs stands. */
    public static String mirror(GuestState guest) {
        return guest.mirror() != null && guest.mirror().epoch() == guest.lastWriter().epoch()
                ? guest.mirror().toString()
                : "no mirror yet; if an earlier release started it, it needs a restart";
    }

    private static String advice(GuestState guest) {
        return "'replicas " + guest.name() + "' shows why; 'replicate now " + guest.name() + "' retries at once";
    }

    private static Duration after(Duration interval, int intervals) {
        return interval.multipliedBy(intervals).plus(ON_ITS_WAY);
    }
}
