package dev.holdfast.operations.doctor;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.DiskFindings;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.Finding.Area;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.health.PromiseFindings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.readiness.Protection;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.backup.GuestBackups;
import dev.holdfast.view.backup.TargetRoom;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.MaskedHealth;
import dev.holdfast.view.read.Notice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the published state and the newest beats say. Pure: the same for a cluster anywhere. */
final class LogChecks {

    private static final String ROOM = "less than " + PoolHealth.WARNS_AT + " % used (or diskWarnsAt), and room for a week";

    private final ClusterState state;
    private final BeatHistory beats;
    private final Map<String, ClockRate> byThisMachine;
    private final BeatClocks clocks;
    private final ClusterHealth health;

    /**
     * @param byThisMachine how nodes' clocks run by the one of the machine that asks
     * @param age since the newest beat; null if that cannot be told
     * @param failures per guest that does not answer, why it failed last
     */
    LogChecks(
            ClusterState state, BeatHistory beats, Map<String, ClockRate> byThisMachine, Duration age,
            Map<String, HealthFacts.Failure> failures) {
        this.beats = beats;
        this.byThisMachine = byThisMachine;
        this.clocks = new BeatClocks(beats::newest);
        this.state = clocks.current(state);
        HealthFacts facts = new HealthFacts(
                this.state, age, Duration.ZERO, clocks.copies(state), failures, clocks.away(state), null, List.of());
        this.health = MaskedHealth.of(ClusterHealth.of(facts), state);
    }

    /** Of a log that stands still for longer than a lease only that is said: the rest may have ended since. */
    List<Check> all() {
        List<Check> checks = new ArrayList<>();
        checks.add(judged(Area.LOG, "log", Check.CLUSTER, "heartbeats arrive", "heartbeats arrive"));
        if (!health.isCurrent()) {
            return checks;
        }
        if (!health.findings(Area.PLAN, Check.CLUSTER).isEmpty()) {
            checks.add(judged(Area.PLAN, "plan", Check.CLUSTER, "", "armed and started, with power"));
        }
        if (state.plans().stop() != null) {
            // Nodes and guests are meant to be away, and are not judged.
            return checks;
        }
        checks.add(cluster());
        checks.add(gap());
        checks.addAll(promises());
        for (String node : state.settings().nodes()) {
            checks.add(node(state.node(node)));
            checks.add(guard(node));
            WatchdogCheck.of(state.node(node)).ifPresent(checks::add);
            checks.add(settings(node));
            checks.add(clock(node));
            pool(state.node(node)).ifPresent(checks::add);
            if (!health.findings(Area.DISK, node).isEmpty()) {
                checks.add(judged(Area.DISK, "log-disk", node, "", ROOM));
            }
            FenceChecks.of(state.settings(), state.node(node), health).ifPresent(checks::add);
        }
        Map<String, Protection> protection = NodeChecks.areOn(state) ? Protection.of(state) : Map.of();
        for (GuestState guest : state.guests().values()) {
            checks.add(guest(guest));
            copies(guest).ifPresent(checks::add);
            StartChecks.of(state, guest).ifPresent(checks::add);
            failover(guest, protection.get(guest.name())).ifPresent(checks::add);
        }
        checks.addAll(MachineChecks.of(state));
        checks.addAll(backups());
        return checks;
    }

    private List<Check> backups() {
        List<GuestBackups> guests = new BackupLines(state, Instant.now()).guests();
        List<Check> checks = new ArrayList<>();
        guests.forEach(guest -> checks.add(judged(Area.BACKUP, "backup", guest.guest(), guest.summary(),
                "a backup every " + DurationText.of(guest.policy().every()) + ", and no failed proof")));
        TargetRoom.of(guests).forEach(room -> checks.add(BackupChecks.room(room)));
        return checks;
    }

    /** What {@link ClusterHealth} says of it, so that {@code status} never says anything else. */
    private Check judged(Area area, String name, String where, String well, String limit) {
        List<Finding> findings = health.findings(area, where);
        if (findings.isEmpty()) {
            return Check.ok(name, where, well, limit);
        }
        Finding worst = findings.getFirst();
        return new Check(
                name, where, worst.fails() ? Verdict.FAIL : Verdict.WARN,
                findings.stream().map(Finding::says).collect(Collectors.joining("; ")), limit, worst.advice());
    }

    private Check cluster() {
        int voters = state.settings().voters().size();
        return judged(Area.MAJORITY, "majority", Check.CLUSTER, state.liveVoters() + " of " + voters + " voters live",
                "at least " + Majority.of(voters));
    }

    private List<Check> promises() {
        List<Check> checks = new ArrayList<>();
        for (String name : state.settings().nodes()) {
            NodeState node = state.node(name);
            if (node.isLive() && PromiseFindings.areExchanged(state)) {
                checks.add(judged(Area.PROMISES, "promises", name, promisesTo(node), "enough voters promise"));
            }
        }
        if (!health.findings(Area.PATHS, Check.CLUSTER).isEmpty()) {
            checks.add(judged(Area.PATHS, "paths", Check.CLUSTER, "", "two working paths between all guards"));
        }
        Notice.ofPromises(state).ifPresent(notice -> checks.add(Check.note(notice.name(), Check.CLUSTER, notice.says(), notice.advice())));
        return checks;
    }

    private String promisesTo(NodeState node) {
        if (node.guard() == null || !node.guard().covered()) {
            return "too few voters promise yet";
        }
        List<String> unreached = node.guard().paths().entrySet().stream()
                .filter(paths -> paths.getValue().working() == 0 && state.node(paths.getKey()).isLive())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return unreached.isEmpty()
                ? "its guests would outlive the log"
                : "enough voters promise, but its guard does not reach " + String.join(", ", unreached);
    }

    /** A lease has to outlive a failover of Kafka, unless promises keep it: by what is known of that, and by what was seen here. */
    private Check gap() {
        Timing timing = state.settings().timing();
        Duration gap = TimingRule.gap(timing, state.settings().gap());
        Duration waited = beats.longestWait(timing.beat());
        Duration survived = timing.lease().multipliedBy(2).dividedBy(3);
        String measured = "longest wait for an acknowledgement " + Span.of(waited) + " in " + Span.of(beats.span())
                + ", lease " + DurationText.of(timing.lease());
        String limit = "lease >= 1.5 x " + DurationText.of(gap)
                + " (Kafka's longest failover) and >= 1.5 x the longest wait";
        List<TimingRule.Unsafe> unsafe = TimingRule.unsafe(timing, state.settings().gap());
        if (!unsafe.isEmpty()) {
            return Check.fail("kafka-gap", Check.CLUSTER, measured + "; " + unsafe.getFirst(), limit,
                    "correct that value with 'settings set'");
        }
        if (PromiseFindings.coverAll(state)) {
            return Check.of(waited.compareTo(gap) > 0 ? Verdict.WARN : Verdict.OK, "kafka-gap", Check.CLUSTER, measured,
                    "at most " + DurationText.of(gap) + " (Kafka's longest failover); promises keep the leases meanwhile",
                    "find out what slows the brokers (disks, network, load): nothing restarts or fails over while they stall");
        }
        Verdict verdict = waited.compareTo(survived) > 0 ? Verdict.FAIL
                : waited.compareTo(gap) > 0 ? Verdict.WARN : Verdict.OK;
        return Check.of(verdict, "kafka-gap", Check.CLUSTER, measured, limit,
                "find out what slows the brokers (disks, network, load), or use 'settings set' to set a lease of at least "
                        + DurationText.of(Duration.ofMillis(waited.toMillis() * 3 / 2)));
    }

    private Check node(NodeState node) {
        return judged(Area.NODE, "node", node.name(), "live, incarnation " + node.incarnation(), "live");
    }

    private Check guard(String node) {
        String kind = beats.newest(node).map(Heartbeat::guardKind).orElse(state.node(node).guardKind());
        if (kind == null) {
            return Check.warn("guard", node, "unknown: the node has sent no heartbeat", "a running guard", "start the node");
        }
        if (kind.equals("none")) {
            return Check.fail("guard", node, "none", "a running guard",
                    "see the node's logs/guard.log. Without a guard it takes no guests, and only 'fence confirm' can fence it");
        }
        return kind.equals("process")
                ? new Check("guard", node, Verdict.OK, "process; it does not protect a host that is frozen as a whole and then resumed",
                        "a running guard", "never suspend a host. If the host is itself a VM, never pause it")
                : Check.ok("guard", node, kind, "a running guard");
    }

    /** As decided; room for guests is the cluster's to judge. */
    private Optional<Check> pool(NodeState node) {
        return Optional.ofNullable(node.poolVerdict()).map(verdict -> judged(
                Area.POOL, verdict.health().isFolder() ? "volumes" : "pool", node.name(), DiskFindings.says(node), "healthy, " + ROOM));
    }

    private Check settings(String node) {
        long inForce = state.settings().version();
        long runs = beats.newest(node).map(Heartbeat::settingsVersion).orElse(state.node(node).settingsVersion());
        boolean matters = state.node(node).isLive() && runs != inForce;
        return Check.of(matters ? Verdict.WARN : Verdict.OK, "settings", node, "v" + runs, "v" + inForce,
                "the node should apply the new settings within a few heartbeats. If it does not, restart it");
    }

    /**
     * The verdict is by the reader who agrees most, of those whose readings tell enough: a node is not blamed for the
     * clock of one other.
     */
    private Check clock(String node) {
        Map<String, ClockRate> byReader = beats.ratesOf(node);
        if (byThisMachine.containsKey(node)) {
            byReader.put("this machine", byThisMachine.get(node));
        }
        double rho = state.settings().timing().rho();
        String limit = "within " + percent(rho);
        Verdict verdict = judged(byReader.values(), rho);
        if (byReader.isEmpty()) {
            return Check.ok("clock", node, "too few heartbeats to measure", limit);
        }
        String measured = byReader.entrySet().stream()
                .map(entry -> rate(entry.getValue()) + " measured by " + entry.getKey())
                .collect(Collectors.joining(", "));
        return Check.of(verdict, "clock", node, measured, limit,
                "fencing is unsafe with a larger clock drift. Check the host's clock source, or raise rho with 'settings set'");
    }

    /** Two clocks that each err by rho may part by twice as much. */
    static Verdict judged(Collection<ClockRate> rates, double rho) {
        double apart = 2 * rho / (1 - rho);
        List<ClockRate> known = rates.stream().filter(rate -> rate.uncertainty() <= apart).toList();
        double least = (known.isEmpty() ? rates : known).stream().mapToDouble(ClockRate::atLeast).min().orElse(0);
        return least > apart ? Verdict.FAIL : least > rho ? Verdict.WARN : Verdict.OK;
    }

    private static String rate(ClockRate rate) {
        return (rate.error() < 0 ? "-" : "+") + percent(Math.abs(rate.error())) + " (± " + percent(rate.uncertainty())
                + " in " + Span.of(rate.span()) + ")";
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.4f %%", fraction * 100);
    }

    private Check guest(GuestState guest) {
        if (!guest.isWanted()) {
            return judged(Area.GUEST, "guest", guest.name(), "requested state: " + lower(guest.requested()), "in its requested state");
        }
        return judged(Area.GUEST, "guest", guest.name(),
                guest.phase() instanceof GuestPhase.Running running && running.answering()
                        ? (OnPromises.of(state, guest).isPresent() ? "runs on promises on " : "answers on ") + running.runner().node()
                        : "is being started or moved",
                "runs and answers");
    }

    private Optional<Check> failover(GuestState guest, Protection protection) {
        return protection == null && health.findings(Area.READINESS, guest.name()).isEmpty()
                ? Optional.empty()
                : Optional.of(judged(Area.READINESS, "failover", guest.name(), protection == null ? "" : protection.says(),
                        "another node can start it"));
    }

    private Optional<Check> copies(GuestState guest) {
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return Optional.empty();
        }
        String ages = state.settings().nodes().stream()
                .filter(node -> !node.equals(running.runner().node()))
                .filter(guest::isTarget)
                .map(node -> node + " " + clocks.age(guest.replicas().get(node), running.runner())
                        .map(Span::of)
                        .orElse("has no replica of the current run"))
                .collect(Collectors.joining(", "));
        Duration interval = guest.spec().replication().interval();
        Check check = judged(Area.COPIES, "copies", guest.name(), ages,
                "a new replica every " + DurationText.of(interval) + ", on each target");
        return Optional.of(check.verdict() == Verdict.OK ? check : new Check(
                check.name(), check.where(), check.verdict(), check.measured() + " (" + ages + ")", check.limit(),
                check.advice()));
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
