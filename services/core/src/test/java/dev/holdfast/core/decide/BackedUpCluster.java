package dev.holdfast.core.decide;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.BackupFindings;
import dev.holdfast.core.health.BackupFindings.Problem;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Three nodes; the guest db answers on a, is replicated to b and c, and is backed up each day and proven each week. */
public final class BackedUpCluster {

    public static final Duration DAY = Duration.ofDays(1);
    public static final BackupPolicy DAILY = BackupPolicy.builder()
            .set(BackupPolicy::to, "vault")
            .set(BackupPolicy::every, DAY)
            .set(BackupPolicy::prove, Duration.ofDays(7))
            .build();
    public static final BackupPolicy UNPROVEN = BackupPolicy.builder()
            .set(BackupPolicy::to, "vault")
            .set(BackupPolicy::every, DAY)
            .set(BackupPolicy::prove, null)
            .build();
    public static final TargetFacts SAFE = new TargetFacts(true, null, null);

    public final Cluster cluster = Cluster.withDbOnA();

    /** The first backup is ordered. */
    public BackedUpCluster(BackupPolicy policy) {
        cluster.mark();
        cluster.declare(Guests.db().with(GuestSpec::backup, policy));
        ticks();
    }

    /** The first backup is made, and proven if the policy says so. */
    public static BackedUpCluster settled(BackupPolicy policy) {
        BackedUpCluster world = new BackedUpCluster(policy);
        world.made();
        if (policy.prove() != null) {
            world.proved(Verdict.PROVEN);
        }
        world.cluster.mark();
        return world;
    }

    /** Long enough for the rules to be looked at. */
    public void ticks() {
        cluster.beatsFor(Duration.ofSeconds(2));
    }

    /** Replication goes on meanwhile. */
    public void passes(Duration time) {
        cluster.alertClockJumps(time);
        for (GuestState guest : cluster.state().guests().values()) {
            if (guest.phase() instanceof GuestPhase.Running running
                    && cluster.machine(running.runner().node()).up) {
                cluster.replicated(
                        guest.name(),
                        cluster.machines.keySet().stream()
                                .filter(node -> cluster.machine(node).up && !guest.mayRunOn(node))
                                .toArray(String[]::new));
            }
        }
        ticks();
    }

    /** The node of db's order reports that it is at work until the end of that time. */
    public void worksFor(Duration time) {
        cluster.alertClockJumps(time);
        underWay("db");
        passes(Duration.ZERO);
    }

    void underWay(String guest) {
        BackupOrder order = cluster.guest(guest).backups().order();
        cluster.report(new BackupReport.BackupUnderWay(
                guest, order.node(), order.incarnation(), order.number(), new BackupProgress("reading", 1, 2)));
    }

    public Backups backups() {
        return cluster.db().backups();
    }

    public BackupOrder order() {
        return backups().order();
    }

    public List<Problem> problems() {
        return BackupFindings.problems(cluster.state(), cluster.db());
    }

    public static Backup backup(BackupOrder order, String id, Snapshot replica, String remarks) {
        return new Backup(
                id,
                order.target(),
                order.node(),
                replica,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                2,
                3,
                false,
                Duration.ZERO,
                "restic",
                remarks);
    }

    public static String idOf(BackupOrder order) {
        return "%064x".formatted(order.number());
    }

    public static BackupReport.BackupMade madeReport(String guest, BackupOrder order, TargetFacts facts) {
        return new BackupReport.BackupMade(
                guest,
                order.node(),
                order.incarnation(),
                order.number(),
                backup(order, idOf(order), order.replica(), ""),
                facts);
    }

    public static BackupReport failedReport(String guest, BackupOrder order, BackupFailure.Kind kind, String reason) {
        return new BackupReport.BackupFailed(
                guest,
                order.node(),
                order.incarnation(),
                order.number(),
                new BackupFailure(kind, order.node(), reason, Instant.EPOCH));
    }

    public static BackupReport proofReport(String guest, BackupOrder order, Verdict verdict, String id) {
        Proof proof = new Proof(
                verdict, id, order.target(), order.node(), null, Instant.EPOCH, 2, null, null, "the probe's word");
        return verdict == Verdict.PROVEN
                ? new BackupReport.BackupProven(guest, order.node(), order.incarnation(), order.number(), proof)
                : new BackupReport.ProofFailed(guest, order.node(), order.incarnation(), order.number(), proof);
    }

    /** Returns the backup's id. */
    public String made() {
        BackupOrder order = order();
        cluster.report(madeReport("db", order, SAFE));
        ticks();
        return idOf(order);
    }

    public void failed(BackupFailure.Kind kind) {
        cluster.report(failedReport("db", order(), kind, "in a test"));
        ticks();
    }

    public void proved(Verdict verdict) {
        cluster.report(proofReport("db", order(), verdict, order().backup()));
        ticks();
    }

    /** The owner takes the snapshot that it was asked for last. */
    public Snapshot snapshotTaken() {
        GuestEvent.ReplicateNow asked = cluster.last(GuestEvent.ReplicateNow.class);
        Snapshot snapshot = cluster.orders.snapshot(asked.epoch(), asked.node());
        cluster.report(new ReplicaReport.SnapshotTaken(
                asked.guest(), asked.node(), asked.incarnation(), snapshot, 0, false, 0, null, null, asked.command()));
        return snapshot;
    }

    public void arrives(Snapshot snapshot, String node) {
        cluster.orders.arrived("db", node, cluster.machine(node).incarnation, snapshot);
        ticks();
    }

    /** The newest backup that has not failed its proof. */
    public static Optional<Backup> good(Backups backups) {
        return backups.recent().reversed().stream()
                .filter(backup -> !backups.hasFailedItsProof(backup))
                .findFirst();
    }
}
