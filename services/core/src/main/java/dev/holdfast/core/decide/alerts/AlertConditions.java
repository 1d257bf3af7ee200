package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.alert.TroubleId.Kind;
import dev.holdfast.core.health.BackupFindings;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.DiskFindings;
import dev.holdfast.core.health.Finding;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.health.PromiseFindings;
import dev.holdfast.core.health.ScrubFindings;
import dev.holdfast.core.health.SupervisionFindings;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.RoomUse;
import dev.holdfast.core.readiness.CopyFailures;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is wrong now, by cause. What counts as wrong is {@link ClusterHealth}'s judgement, from the state alone; a node in
 * maintenance is the cause of nothing, unless that lasts.
 */
final class AlertConditions {

    /** Troubles of single guests; those of further guests are one. */
    static final int MOST_OF_GUESTS = 64;

    /** A battery lasts minutes. */
    private static final Duration BRIEF = Duration.ofSeconds(15);

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration USUAL = Duration.ofSeconds(60);
    /** A restart of the machine is over by then. */
    private static final Duration LONG = Duration.ofMinutes(5);
    /** A backup that failed has been tried on other nodes by then. */
    private static final Duration RETRIED = Duration.ofMinutes(15);
    /** The first tests of new fence levels are over by then. */
    private static final Duration SET_UP = Duration.ofMinutes(15);

    /** A second network that is being set up works by then. */
    private static final Duration CABLED = Duration.ofMinutes(15);

    /** Work on a host is over by then, or the cluster has been without a spare voter for too long. */
    private static final Duration REPAIRED = Duration.ofHours(1);

    /** A maintenance that lasts so long may have been forgotten. */
    private static final Duration FORGOTTEN = Duration.ofDays(1);

    /** For so long the late copies of a node that is back are part of its trouble. */
    private static final Duration CATCH_UP = Duration.ofMinutes(5);

    /**
     * One thing that is wrong.
     *
     * @param grace for how long it must last before it needs a person
     */
    record Symptom(String says, Duration grace) {}

    private final ClusterState state;
    private final Map<String, Map<String, Duration>> copies = new HashMap<>();
    private final Map<TroubleId, List<Symptom>> byCause = new LinkedHashMap<>();
    private final Set<Subject> unwell = new HashSet<>();
    private final Set<TroubleId> ofGuests = new HashSet<>();

    AlertConditions(ClusterState state) {
        this.state = state;
        state.attention().troubles().stream()
                .map(Trouble::id)
                .filter(id -> id.subject().kind() == Subject.Kind.GUEST)
                .forEach(ofGuests::add);
        // Nodes first: a cause stands before what follows from it.
        List<Finding> findings = ClusterHealth.of(facts()).findings();
        findings.stream().filter(finding -> !isOfGuest(finding)).forEach(this::ofNodeOrCluster);
        findings.stream().filter(AlertConditions::isOfGuest).forEach(this::ofGuest);
        // It lasts, so it is sent once. It leaves the cluster well unless it is a finding too.
        PromiseFindings.onePath(state)
                .ifPresent(advice -> byCause.put(
                        new TroubleId(Kind.ONE_PATH, Subject.CLUSTER.name()),
                        List.of(
                                new Symptom(AlertWords.warning(advice.says()), CABLED),
                                new Symptom("To do: " + advice.advice(), CABLED))));
    }

    Set<TroubleId> causes() {
        return byCause.keySet();
    }

    /** The cause first; empty if it is not there now. */
    List<Symptom> of(TroubleId cause) {
        return byCause.getOrDefault(cause, List.of());
    }

    boolean isWell(Subject subject) {
        return subject.equals(Subject.CLUSTER) ? unwell.isEmpty() : judges(subject) && !unwell.contains(subject);
    }

    /** Nodes and guests have no symptoms while the cluster is stopped, which does not make them well. */
    boolean judges(Subject subject) {
        return state.plans().stop() == null || subject.equals(Subject.CLUSTER);
    }

    private HealthFacts facts() {
        Map<String, Duration> away = new HashMap<>();
        for (GuestState guest : state.guests().values()) {
            if (guest.outage() != null) {
                away.put(guest.name(), guest.outage().since().elapsed(state));
            }
            if (guest.phase() instanceof GuestPhase.Running running
                    && state.node(running.runner().node()).isLive()) {
                copies.put(guest.name(), behind(guest, running));
            }
        }
        return new HealthFacts(state, Duration.ZERO, Duration.ZERO, copies, Map.of(), away, null, List.of());
    }

    /** Without a copy of this run, a target is behind for as long as the run lasts. */
    private Map<String, Duration> behind(GuestState guest, GuestPhase.Running running) {
        NodeState owner = state.node(running.runner().node());
        Map<String, Duration> behind = new LinkedHashMap<>();
        for (String node : state.settings().nodes()) {
            if (!node.equals(owner.name()) && guest.isTarget(node)) {
                Snapshot copy = guest.replicas().get(node);
                behind.put(
                        node,
                        copy != null && copy.epoch() == running.runner().epoch()
                                ? owner.sentAt().minus(copy.takenAt())
                                : running.since().elapsed(state));
            }
        }
        return behind;
    }

    private static boolean isOfGuest(Finding finding) {
        return finding.area() == Finding.Area.GUEST
                || finding.area() == Finding.Area.COPIES
                || finding.area() == Finding.Area.BACKUP
                || finding.area() == Finding.Area.READINESS;
    }

    private void ofNodeOrCluster(Finding finding) {
        if (finding.area() == Finding.Area.PLAN) {
            unwell.add(Subject.CLUSTER);
            if (finding.fails()) {
                add(cluster(), finding.says(), BRIEF);
            }
            return;
        }
        if (finding.area() == Finding.Area.MAJORITY) {
            add(cluster(), AlertWords.cluster(state), USUAL);
            return;
        }
        if (finding.area() == Finding.Area.PATHS) {
            unwell.add(Subject.CLUSTER);
            if (!PromiseFindings.onePath(state).equals(Optional.of(finding))) {
                addWithAdvice(new TroubleId(Kind.LOST_PATH, Subject.CLUSTER.name()), finding);
            }
            return;
        }
        NodeState node = state.node(finding.subject());
        unwell.add(Subject.node(node.name()));
        if (node.maintenance()
                && OnPromises.of(state, node).filter(OnPromises::isKept).isEmpty()) {
            ofMaintenance(node);
            return;
        }
        if (finding.area() == Finding.Area.GUARD) {
            add(new TroubleId(Kind.GUARD, node.name()), AlertWords.noGuard(node), USUAL);
        } else if (finding.area() == Finding.Area.PROMISES) {
            addWithAdvice(new TroubleId(Kind.PROMISES, node.name()), finding);
        } else if (finding.area() == Finding.Area.POOL) {
            addDisk(volumesOf(node), DiskFindings.says(node), finding.fails(), DiskFindings.uses(node));
        } else if (finding.area() == Finding.Area.DISK) {
            DiskFindings.health(node).otherFilling().stream()
                    .filter(disk -> disk.isFull() == finding.fails())
                    .forEach(disk ->
                            addDisk(new TroubleId(Kind.DISK, node.name()), disk.says(), disk.isFull(), disk.uses()));
        } else if (finding.area() == Finding.Area.FENCING) {
            add(new TroubleId(Kind.FENCING, node.name()), finding.says(), node.isLive() ? SET_UP : Duration.ZERO);
        } else if (!node.isLive()) {
            add(new TroubleId(Kind.NODE, node.name()), AlertWords.node(state, node), graceOf(node.liveness()));
        }
    }

    private void ofMaintenance(NodeState node) {
        if (!state.hasRules(RulesVersion.V4)) {
            return;
        }
        add(new TroubleId(Kind.LONG_MAINTENANCE, node.name()), AlertWords.longMaintenance(node), FORGOTTEN);
        if (!node.isLive() && state.isVoter(node.name())) {
            add(new TroubleId(Kind.LONG_OFF, node.name()), AlertWords.longOff(state, node), REPAIRED);
        }
    }

    private void addWithAdvice(TroubleId cause, Finding finding) {
        add(cause, AlertWords.warning(finding.says()), USUAL);
        add(cause, "To do: " + finding.advice(), USUAL);
    }

    private void addDisk(TroubleId cause, String says, boolean fails, List<RoomUse> uses) {
        NodeState node = state.node(cause.name());
        add(cause, AlertWords.disk(node, says, fails), fails ? Duration.ZERO : USUAL);
        uses.forEach(use -> add(cause, AlertWords.roomUse(node, use), USUAL));
    }

    private static TroubleId volumesOf(NodeState node) {
        boolean isOnZfs =
                node.poolVerdict() != null && !node.poolVerdict().health().isFolder();
        return new TroubleId(isOnZfs ? Kind.POOL : Kind.DISK, node.name());
    }

    private static Duration graceOf(Liveness liveness) {
        return switch (liveness) {
            case FENCED -> Duration.ZERO;
            case LIVE, SUSPECT, LAPSED -> SHORT;
            case ABSENT, STOPPED -> LONG;
        };
    }

    private void ofGuest(Finding finding) {
        GuestState guest = state.guests().get(finding.subject());
        unwell.add(Subject.guest(guest.name()));
        if (finding.area() == Finding.Area.COPIES) {
            ofCopies(guest);
        } else if (finding.area() == Finding.Area.BACKUP) {
            ofBackups(guest);
        } else if (finding.area() == Finding.Area.READINESS) {
            ofReadiness(guest, finding);
        } else if (guest.phase() instanceof GuestPhase.Errored) {
            add(own(Kind.GUEST, guest), AlertWords.guest(state, guest), Duration.ZERO);
        } else if (finding.fails() || !GuestFindings.answers(guest) && !SupervisionFindings.isWorkedOn(state, guest)) {
            add(
                    causeOfOutage(guest).orElseGet(() -> own(Kind.GUEST, guest)),
                    AlertWords.guest(state, guest),
                    graceOf(guest));
        }
        if (finding.area() == Finding.Area.GUEST && guest.supervised().maintenance() == null) {
            ofSupervision(guest);
        }
    }

    /** A machine that reboots is back before anybody needs to hear of it. */
    private static Duration graceOf(GuestState guest) {
        return guest.supervised().alive() == null ? USUAL : LONG;
    }

    private void ofSupervision(GuestState guest) {
        SupervisionFindings.failedUpdate(guest)
                .ifPresent(advice -> add(
                        own(Kind.GUEST, guest),
                        "Guest " + guest.name() + " has not answered since its maintenance; " + advice,
                        Duration.ZERO));
        if (SupervisionFindings.keepsRestarting(state, guest)) {
            add(own(Kind.GUEST, guest), AlertWords.keepsRestarting(guest), Duration.ZERO);
        }
        if (SupervisionFindings.refusesProbe(guest)) {
            add(own(Kind.GUEST, guest), AlertWords.refusedProbe(guest), USUAL);
        }
        if (guest.supervised().disconnected() != null) {
            add(own(Kind.GUEST, guest), AlertWords.disconnected(guest), USUAL);
        }
    }

    /** Where all other nodes are away or closed, that is their trouble, or a person's wish. */
    private void ofReadiness(GuestState guest, Finding finding) {
        boolean anotherShould = guest.replicas().keySet().stream()
                .filter(node -> !guest.mayRunOn(node) && guest.allows(node))
                .anyMatch(node -> state.node(node).takesGuests());
        if (anotherShould) {
            add(own(Kind.READINESS, guest), AlertWords.warning(finding.says()), USUAL);
        }
    }

    private void ofBackups(GuestState guest) {
        for (BackupFindings.Problem problem : BackupFindings.problems(state, guest)) {
            Duration grace = switch (problem) {
                case PROOF_FAILED -> Duration.ZERO;
                case LATE, INCOMPLETE, DELETION_ALLOWED, LONG_NOT_PROVEN, COPY_FAILED, COPY_LATE -> USUAL;
                case TARGET_UNREACHABLE, TARGET_FULL, BACKUP_FAILED -> RETRIED;
            };
            add(own(Kind.BACKUP, guest), AlertWords.backups(guest, problem), grace);
        }
    }

    private Optional<TroubleId> causeOfOutage(GuestState guest) {
        Stream<TroubleId> lostWith = state.attention().troubles().stream()
                .filter(trouble -> trouble.lostGuests().contains(guest.name()))
                .map(Trouble::id);
        Stream<TroubleId> awaited = state.settings().nodes().stream()
                .filter(node -> guest.mayRunOn(node)
                        || guest.runners().isEmpty()
                                && guest.lastWriter() != null
                                && guest.lastWriter().node().equals(node))
                .filter(node -> !state.node(node).isLive())
                .map(node -> new TroubleId(Kind.NODE, node))
                .filter(byCause::containsKey);
        return Stream.concat(lostWith, awaited)
                .findFirst()
                .or(() -> Optional.of(cluster()).filter(id -> guest.runners().isEmpty() && byCause.containsKey(id)));
    }

    private void ofCopies(GuestState guest) {
        ScrubFindings.of(state, guest)
                .forEach(found ->
                        add(own(Kind.REPLICATION, guest), found.says() + "; " + found.advice(), Duration.ZERO));
        for (String node : guest.volumes().damaged().keySet()) {
            TroubleId disk = volumesOf(state.node(node));
            add(disk, GuestFindings.damage(guest, node), Duration.ZERO);
            if (AlertWords.isWarning(of(disk).getFirst().says())) {
                // Behind a warning that was sent already, nobody would hear of the damage.
                Collections.rotate(of(disk), 1);
            }
        }
        if (guest.replication().isPaused() || CopyFailures.lacksSnapshots(guest)) {
            add(own(Kind.REPLICATION, guest), AlertWords.replication(guest), USUAL);
            return;
        }
        if (GuestFindings.lacksMirror(guest) && !state.isAlone()) {
            add(
                    own(Kind.REPLICATION, guest),
                    "Guest " + guest.name() + " has no mirror in sync, so only one node has its newest data",
                    USUAL);
        }
        copies.getOrDefault(guest.name(), Map.of()).forEach((name, behind) -> {
            NodeState node = state.node(name);
            if (node.isLive() && !node.maintenance() && GuestFindings.isLate(guest, name, behind)) {
                add(causeOfLateCopy(guest, name), AlertWords.lateCopy(guest, name), USUAL);
            }
        });
    }

    /** A node that is back catches up for a while, unless copying fails. A pool that has failed takes nothing. */
    private TroubleId causeOfLateCopy(GuestState guest, String node) {
        TroubleId lost = new TroubleId(Kind.NODE, node);
        if (state.attention().trouble(lost).filter(Trouble::isOpen).isPresent()
                && isJustBack(state.node(node))
                && !CopyFailures.keepsFailing(guest, node)) {
            return lost;
        }
        return state.node(node).poolTrouble() == null ? new TroubleId(Kind.COPIES, node) : volumesOf(state.node(node));
    }

    /** Each incarnation numbers its heartbeats anew. */
    private boolean isJustBack(NodeState node) {
        return node.lastSeq() >= 0
                && node.lastSeq() < CATCH_UP.dividedBy(state.settings().timing().beat());
    }

    private TroubleId own(Kind kind, GuestState guest) {
        TroubleId id = new TroubleId(kind, guest.name());
        if (ofGuests.size() < MOST_OF_GUESTS) {
            ofGuests.add(id);
        }
        return ofGuests.contains(id) ? id : new TroubleId(kind, TroubleId.OTHER_GUESTS);
    }

    private static TroubleId cluster() {
        return new TroubleId(Kind.CLUSTER, Subject.CLUSTER.name());
    }

    private void add(TroubleId cause, String says, Duration grace) {
        unwell.add(cause.subject());
        Symptom symptom = new Symptom(StoredText.masked(says), grace);
        List<Symptom> known = byCause.computeIfAbsent(cause, _ -> new ArrayList<>());
        if (!known.contains(symptom)) {
            known.add(symptom);
        }
    }
}
