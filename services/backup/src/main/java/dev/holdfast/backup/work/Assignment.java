package dev.holdfast.backup.work;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;

/**
 * An order to this node, and the reports that can be made of it.
 *
 * @param seenAt wall time at which the node first read the order
 */
public record Assignment(GuestSpec spec, BackupOrder order, Instant seenAt) {

    public String guest() {
        return spec.name();
    }

    /** When the volume had the state of that replica. Clocks of two incarnations cannot be compared: then the older time counts. */
    Instant dataAt(Snapshot replica, Instant now) {
        Snapshot ordered = order.replica();
        boolean sameClock = replica.owner().equals(ordered.owner())
                && replica.ownerIncarnation().equals(ordered.ownerIncarnation());
        Instant at = seenAt.minus(order.replicaAge())
                .plus(sameClock ? replica.takenAt().minus(ordered.takenAt()) : Duration.ZERO);
        return at.isAfter(now) ? now : at;
    }

    BackupReport underWay(BackupProgress progress) {
        return new BackupReport.BackupUnderWay(guest(), order.node(), order.incarnation(), order.number(), progress);
    }

    BackupReport made(Backup backup, TargetFacts target) {
        return new BackupReport.BackupMade(guest(), order.node(), order.incarnation(), order.number(), backup, target);
    }

    BackupReport proved(Proof proof) {
        return proof.verdict() == Proof.Verdict.PROVEN
                ? new BackupReport.BackupProven(guest(), order.node(), order.incarnation(), order.number(), proof)
                : new BackupReport.ProofFailed(guest(), order.node(), order.incarnation(), order.number(), proof);
    }

    /** The work did not come to its end. For a proof that says nothing about the backup. */
    public BackupReport failed(BackupFailure.Kind kind, String reason) {
        Instant now = Instant.now();
        return switch (order.kind()) {
            case MAKE ->
                new BackupReport.BackupFailed(
                        guest(),
                        order.node(),
                        order.incarnation(),
                        order.number(),
                        new BackupFailure(kind, order.node(), reason, now));
            case PROVE ->
                proved(new Proof(
                        Proof.Verdict.NOT_PROVEN,
                        null,
                        order.target(),
                        order.node(),
                        null,
                        now,
                        0,
                        null,
                        null,
                        reason));
        };
    }
}
