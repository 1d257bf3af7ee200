package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupRetry;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The nodes that could carry out an order for a guest, whether or not they have another order now.
 *
 * @param ranked the best first
 * @param obstacle why there is none; null if there is one
 */
record BackupNodes(List<String> ranked, Reason obstacle) {

    /** A replica of a running guest is fresh for so many replication intervals, and the time of its transfer. */
    private static final int FRESH_INTERVALS = 2;

    private static final Duration ON_ITS_WAY = Duration.ofSeconds(5);

    /** A replica is young for a backup within this part of the time between two backups. */
    private static final int YOUNG_PART = 10;

    private static BackupNodes none(Reason obstacle) {
        return new BackupNodes(List.of(), obstacle);
    }

    /** For a backup that is due: a fresh replica of a running guest, the newest one of any other. */
    static BackupNodes forBackup(ClusterState state, GuestState guest) {
        Optional<Snapshot> newest =
                holders(state, guest).map(node -> sourceOn(state, guest, node)).max(Snapshot.NEWEST_LAST);
        if (newest.isEmpty()) {
            return none(Reason.of("no-replica-elsewhere", "no other node holds a replica of it"));
        }
        return switch (guest.phase()) {
            case GuestPhase.Idle _, GuestPhase.Errored _ ->
                holding(
                        state,
                        guest,
                        replica -> replica.isAtLeast(newest.get()),
                        Reason.of(
                                "newest-replica-unavailable",
                                "no node that holds its newest replica is live and in service"));
            case GuestPhase.Running running -> forRunning(state, guest, running);
            case GuestPhase.Promoting _,
                    GuestPhase.Promoted _,
                    GuestPhase.Starting _,
                    GuestPhase.Stopping _,
                    GuestPhase.Handing _ -> none(Reason.of("guest-changing", "it is being started, stopped or moved"));
        };
    }

    /** A large volume may take longer to send than it stays fresh. Then the newest replica will do, if it is young for a backup. */
    private static BackupNodes forRunning(ClusterState state, GuestState guest, GuestPhase.Running running) {
        Duration limit = guest.spec()
                .replication()
                .interval()
                .multipliedBy(FRESH_INTERVALS)
                .plus(ON_ITS_WAY);
        boolean isPaused = guest.replication().isPaused();
        BackupNodes fresh = holding(
                state,
                guest,
                replica -> isWithin(limit, state, running, replica),
                isPaused
                        ? Reason.of("replicas-old", "its replication is paused, so its replicas are old")
                        : Reason.of(
                                "no-fresh-replica", "no other node that is live and in service holds a fresh replica"));
        if (fresh.obstacle() == null || isPaused) {
            return fresh;
        }
        Duration young = guest.spec().backup().every().dividedBy(YOUNG_PART);
        Optional<Snapshot> newest = holders(state, guest)
                .filter(node -> isInService(state, node))
                .map(node -> sourceOn(state, guest, node))
                .max(Snapshot.NEWEST_LAST);
        return holding(
                state,
                guest,
                replica -> replica.isAtLeast(newest.orElseThrow()) && isWithin(young, state, running, replica),
                fresh.obstacle());
    }

    /** The nodes that could get a new replica and back it up, the best first. */
    static List<String> receivers(ClusterState state, GuestState guest) {
        return state.settings().nodes().stream()
                .filter(node -> (!guest.liveCopies().contains(node) || usesOwnSnapshots(state, guest, node))
                        && guest.isTarget(node)
                        && isInService(state, node))
                .sorted(Comparator.<String, Boolean>comparing(
                                node -> state.node(node).poolTrouble() != null)
                        .thenComparing(untriedFirst(guest.backups().times().makeRetry()))
                        .thenComparing(node -> !guest.replicas().containsKey(node))
                        .thenComparing(leastBusyFirst(state)))
                .toList();
    }

    /** @param needs null while the snapshot for the request is not taken */
    static BackupNodes forRequest(ClusterState state, GuestState guest, Snapshot needs) {
        return holding(
                state,
                guest,
                replica -> needs != null && replica.isAtLeast(needs),
                Reason.of(
                        "snapshot-on-its-way",
                        "the snapshot for this request has not reached another node that is live and in service"));
    }

    /** The node that runs the guest is taken only if there is no other, or all others have tried since. */
    static BackupNodes forProof(ClusterState state, GuestState guest) {
        String maker = guest.backups().newest().map(Backup::node).orElse(null);
        List<String> fit = state.settings().nodes().stream()
                .filter(node -> isInService(state, node) && Candidates.refusalOfNode(state, guest, node) == null)
                .sorted(untriedFirst(guest.backups().times().proofRetry())
                        .thenComparing(guest::mayRunOn)
                        .thenComparing(node -> node.equals(maker))
                        .thenComparing(leastBusyFirst(state)))
                .toList();
        return fit.isEmpty()
                ? none(Reason.of("no-proof-node", "no node could start a copy of it for a proof"))
                : new BackupNodes(
                        fit.stream()
                                .filter(node -> node.equals(fit.getFirst()) || !guest.mayRunOn(node))
                                .toList(),
                        null);
    }

    static boolean isInService(ClusterState state, String node) {
        return state.node(node).isLive() && state.node(node).closed() == null;
    }

    /** The guest for which that node has an order. */
    static Optional<GuestState> servedBy(ClusterState state, String node) {
        return state.guests().values().stream()
                .filter(guest -> guest.backupsOrNone().order() != null
                        && guest.backups().order().node().equals(node))
                .findFirst();
    }

    /** How old the data of that node's replica is at least. Time in which the whole cluster was down is not counted. */
    static Duration age(ClusterState state, GuestState guest, String node) {
        BackupTimes times = guest.backups().times();
        Optional<Duration> byOwner = ageByOwner(state, sourceOn(state, guest, node));
        Duration byLog = state.clock().now().minus(times.replicas().getOrDefault(node, times.since()));
        return byOwner.filter(age -> age.compareTo(byLog) > 0).orElse(byLog);
    }

    /** By the last heartbeat of the node that took it; empty if its machine has restarted since. */
    static Optional<Duration> ageByOwner(ClusterState state, Snapshot snapshot) {
        NodeState owner = state.node(snapshot.owner());
        if (owner.incarnation() == null
                || owner.incarnation().boot() != snapshot.ownerIncarnation().boot()) {
            return Optional.empty();
        }
        Duration age = owner.sentAt().minus(snapshot.takenAt());
        return Optional.of(age.isNegative() ? Duration.ZERO : age);
    }

    private static boolean isWithin(Duration limit, ClusterState state, GuestPhase.Running running, Snapshot replica) {
        return replica.epoch() == running.runner().epoch()
                && state.node(running.runner().node()).isLive()
                && ageByOwner(state, replica)
                        .filter(age -> age.compareTo(limit) <= 0)
                        .isPresent();
    }

    private static BackupNodes holding(
            ClusterState state, GuestState guest, Predicate<Snapshot> isGood, Reason otherwise) {
        List<String> ranked = holders(state, guest)
                .filter(node -> isInService(state, node) && isGood.test(sourceOn(state, guest, node)))
                .sorted(untriedFirst(guest.backups().times().makeRetry()).thenComparing(leastBusyFirst(state)))
                .toList();
        return ranked.isEmpty() ? none(otherwise) : new BackupNodes(ranked, null);
    }

    /** What a node held before its volume became live is no replica any more. */
    private static Stream<String> holders(ClusterState state, GuestState guest) {
        return state.settings().nodes().stream()
                .filter(node -> usesOwnSnapshots(state, guest, node)
                        ? ownSnapshot(guest) != null
                        : guest.replicas().containsKey(node)
                                && !guest.mayRunOn(node)
                                && !guest.liveCopies().contains(node));
    }

    /** With one voter there may be no other node, so the node that has the guest's volume backs it up. */
    static boolean usesOwnSnapshots(ClusterState state, GuestState guest, String node) {
        return state.isAlone() && guest.hasNewestVolumeOn(node);
    }

    /** The snapshot that the node would back up; null if it has none. */
    static Snapshot sourceOn(ClusterState state, GuestState guest, String node) {
        return usesOwnSnapshots(state, guest, node)
                ? ownSnapshot(guest)
                : guest.replicas().get(node);
    }

    /** A guest at rest has written after its last regular snapshot, and is about to get a final one. */
    private static Snapshot ownSnapshot(GuestState guest) {
        boolean getsFinalOne = guest.isAtRest() && !guest.replication().isPaused();
        return guest.finalSnapshot() != null || getsFinalOne
                ? guest.finalSnapshot()
                : guest.replication().taken();
    }

    private static Comparator<String> untriedFirst(BackupRetry retry) {
        return Comparator.comparingInt(
                node -> retry == null ? -1 : retry.nodes().indexOf(node));
    }

    private static Comparator<String> leastBusyFirst(ClusterState state) {
        return Comparator.comparingLong(node -> state.guestsOn(node).size());
    }
}
