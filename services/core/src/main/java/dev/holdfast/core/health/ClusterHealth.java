package dev.holdfast.core.health;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.Finding.Area;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Whether all is well, and what is not: the one answer of {@code status}, {@code doctor} and the nodes' {@code /health/cluster}.
 *
 * <pre>
 * heartbeats are older than a lease   only that is said, and what guards report: nothing that was read may be so any more
 * otherwise                           log, majority, guests, nodes, copies, readiness; what fails now comes first
 * </pre>
 *
 * <p>Alerts are decided by which findings there are, and a replay compares them. A finding that is added, dropped
 * or given another limit needs another version of the journal's entries. Its own sentence and advice may be reworded,
 * but not what it quotes from the state, such as a reason or the words for a pool: alerts store those too.
 *
 * @param isCurrent whether what was read may be called live
 * @param findings what is not well, the worst first
 * @param summary how much is well, for when all of it is
 */
public record ClusterHealth(boolean isCurrent, List<Finding> findings, String summary) {

    /** A log that is silent for longer is worth a word: with three nodes there are several heartbeats a second. */
    private static final Duration STANDS_STILL = Duration.ofSeconds(2);

    public ClusterHealth {
        findings = List.copyOf(findings);
    }

    /** The verdict on these facts. */
    public static ClusterHealth of(HealthFacts facts) {
        ClusterState state = facts.state();
        if (state.settings() == null) {
            return new ClusterHealth(true, List.of(Finding.failure(
                    Area.MAJORITY, Finding.CLUSTER, "The cluster has no settings yet",
                    "wait until its first start is over")), "");
        }
        Duration lease = state.settings().timing().lease();
        if (!isCurrent(state, facts.age())) {
            List<Finding> known = new ArrayList<>(facts.reported());
            known.removeIf(finding -> finding.area() != Area.LOG);
            known.add(outdated(facts.age(), lease, known.isEmpty()));
            return new ClusterHealth(false, known, "");
        }
        List<Finding> findings = new ArrayList<>(facts.reported());
        log(facts, lease, findings);
        findings.addAll(PlanFindings.of(state));
        if (state.plans().stop() != null) {
            // Guests and nodes are meant to be away.
            return new ClusterHealth(true, findings, "");
        }
        majority(facts, findings);
        GuestFindings guests = new GuestFindings(facts);
        state.guests().values().forEach(guest -> findings.addAll(guests.of(guest)));
        state.settings().nodes().forEach(node -> node(state, state.node(node), findings));
        findings.addAll(ReadinessFindings.of(state));
        findings.addAll(PromiseFindings.of(state));
        PromiseFindings.onePath(state).filter(_ -> PromiseFindings.needTwoPaths(state)).ifPresent(findings::add);
        findings.sort(Comparator.comparing((Finding finding) -> finding.area() != Area.PLAN)
                .thenComparing(finding -> !finding.fails()).thenComparing(Finding::area));
        int nodes = state.settings().nodes().size();
        long answering = state.guests().values().stream().filter(GuestFindings::answers).count();
        long changing = state.guests().values().stream().filter(guest -> PlannedChange.isUnderWay(guest, facts)).count();
        return new ClusterHealth(true, findings, (nodes == 1 ? "1 node is live, " : nodes + " nodes are live, ") + answering
                + (answering == 1 ? " guest answers" : " guests answer")
                + (changing == 0 ? "" : ", " + changing + (changing == 1 ? " is" : " are") + " being started or moved")
                + (state.isAlone() ? ". Nothing can fail over, because the cluster has one voter" : ""));
    }

    /** Whether something that was read so long after the newest heartbeat may be called live; null if that is not known. */
    public static boolean isCurrent(ClusterState state, Duration age) {
        return age != null && (state.settings() == null || age.compareTo(LogAge.limit(state.settings().timing())) < 0);
    }

    public boolean isWell() {
        return findings.isEmpty();
    }

    /** All of it in one sentence, with the worst. */
    public String headline() {
        if (isWell()) {
            return "All is well: " + summary + ".";
        }
        int others = findings.size() - 1;
        return "NOT WELL: " + findings.getFirst().says() + (others == 0 ? "." : "; and " + others + " more.");
    }

    /** What is not well with that; the worst first. */
    public List<Finding> findings(Area area, String subject) {
        return findings.stream()
                .filter(finding -> finding.area() == area && finding.subject().equals(subject))
                .toList();
    }

    private static Finding outdated(Duration age, Duration lease, boolean isAllThatIsKnown) {
        return Finding.failure(Area.LOG, Finding.CLUSTER,
                (age == null ? "No heartbeat arrives, and the time of the last one is unknown"
                        : "No heartbeat for " + rounded(age) + ", longer than a lease (" + DurationText.of(lease) + ")")
                        + ": this data is old" + (isAllThatIsKnown ? ", and it is unknown which guests run now" : ""),
                "bring nodes back, or ask from another machine; 'doctor' checks each node");
    }

    private static void log(HealthFacts facts, Duration lease, List<Finding> findings) {
        if (facts.age().compareTo(STANDS_STILL) >= 0) {
            findings.add(Finding.failure(Area.LOG, Finding.CLUSTER,
                    "No heartbeat for " + rounded(facts.age()) + (facts.state().settings().hasEndlessLease() ? ""
                            : PromiseFindings.coverAll(facts.state()) ? ": nothing restarts or fails over meanwhile"
                            : ": guests are killed if none arrives within a lease (" + DurationText.of(lease) + ")"),
                    "check again: a broker may be taking over"));
        }
        if (facts.undecided().compareTo(LogAge.limit(facts.state().settings().timing())) >= 0) {
            findings.add(Finding.failure(Area.LOG, Finding.CLUSTER,
                    "Nothing was decided for " + rounded(facts.undecided()) + ": no failover is possible",
                    "'doctor' shows which node decides; see logs/node.log there"));
        }
    }

    private static void majority(HealthFacts facts, List<Finding> findings) {
        ClusterState state = facts.state();
        ClusterSettings settings = state.settings();
        if (state.frozen() != null) {
            findings.add(Finding.failure(Area.MAJORITY, Finding.CLUSTER, "FROZEN, nothing is started: " + state.frozen().reason(),
                    "bring back the missing nodes; this ends when every voter has sent a heartbeat or is fenced"));
        }
        if (state.suspended() || !Majority.reached(state.liveVoters(), settings.voters().size())) {
            findings.add(Finding.failure(Area.MAJORITY, Finding.CLUSTER,
                    "SUSPENDED, nothing is started or moved: " + state.liveVoters() + " of " + settings.voters().size()
                            + " voters are live",
                    "bring nodes back"));
        }
        if (state.coldStart() != null && state.coldStart().noticed()) {
            List<String> awaited = settings.voters().stream()
                    .filter(voter -> !state.coldStart().returned().contains(voter))
                    .toList();
            findings.add(Finding.warning(Area.MAJORITY, Finding.CLUSTER,
                    "COLD START: waiting for " + String.join(", ", awaited)
                            + (facts.coldStartLeft() == null ? ""
                                    : ", for " + facts.coldStartLeft().toSeconds() + " s of log time at the most"),
                    "start those nodes; to start a guest without its newest data, run './holdfast guest accept-loss GUEST'"));
        }
    }

    /** Whether that voter is away, and no other may fail until it is back. */
    public static boolean isLastSpare(ClusterState state, NodeState node) {
        return state.settings() != null && !node.isLive() && state.isVoter(node.name())
                && state.liveVoters() == Majority.of(state.settings().voters().size());
    }

    private static void node(ClusterState state, NodeState node, List<Finding> findings) {
        String name = node.name();
        if (!node.isLive()) {
            String spare = isLastSpare(state, node) ? "; until it is back no other voter may fail" : "";
            findings.add(OnPromises.of(state, node)
                    .map(promised -> promised.finding(!state.guestsOn(name).isEmpty(), spare))
                    .orElseGet(() -> Finding.warning(
                            Area.NODE, name, "Node " + name + " " + standing(node.liveness()) + spare, advice(node))));
        } else if (node.closed() != null && !(node.unstable() && node.withUnstable(false).closed() == null)) {
            findings.add(Finding.warning(Area.NODE, name, "Node " + name + " takes no guests: it is " + node.closed(),
                    node.fencingOrNone().closed() != null ? ""
                            : "to let it take guests again, run 'node maintenance off " + name + "' or restart it"));
        }
        if (node.mayRunWhatItNames() && (node.unstable() || node.crashes() >= CrashCount.LOOP)) {
            findings.add(Finding.warning(Area.PROMISES, name,
                    "The process of node " + name + " has crashed again and again" + (node.unstable() ? ", so it takes no guests" : ""),
                    "see logs/node.log and logs/supervisor.log on " + name + "; this ends 10 minutes after the last crash"));
        }
        findings.addAll(FenceFindings.of(state.settings(), node));
        if (node.isLive() && !node.hasGuard()) {
            findings.add(Finding.failure(Area.GUARD, name, "Node " + name + " takes no guests: it has no guard",
                    "see its logs/guard.log; until it has one, only 'fence confirm' proves that it is off"));
        }
        findings.addAll(DiskFindings.of(node));
    }

    private static String standing(Liveness liveness) {
        return switch (liveness) {
            case ABSENT -> "has not joined yet";
            case LIVE -> "is live";
            case SUSPECT -> "is silent";
            case LAPSED -> "lost its lease and is not back yet";
            case STOPPED -> "is stopped";
            case FENCED -> "is fenced";
        };
    }

    private static String advice(NodeState node) {
        if (node.liveness() == Liveness.FENCED && node.fencingOrNone().off() != null) {
            return "its power may be off: see 'fence list'; to switch it on now, run 'fence on " + node.name() + "'";
        }
        return switch (node.liveness()) {
            case ABSENT, STOPPED -> "start it";
            case SUSPECT, LAPSED -> "check the machine; it may come back by itself";
            case FENCED -> "run 'doctor' on its machine (a disk may be full), then repair and start it; "
                    + "if the machine is lost, 'node replace " + node.name() + "'";
            case LIVE -> "";
        };
    }

    /** Two figures are enough in a sentence. */
    static String rounded(Duration duration) {
        return StoredText.span(Duration.ofSeconds(Math.max(1, duration.toSeconds())));
    }
}
