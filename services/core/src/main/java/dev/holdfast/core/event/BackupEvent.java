package dev.holdfast.core.event;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;

/** A decision about a guest's backups. None changes what runs where. */
public sealed interface BackupEvent {

    String guest();

    /** A person asked for a backup or a proof. */
    record BackupRequested(String guest, BackupRequest request, String who) implements BackupEvent {}

    /** The order is to make a backup. */
    record MakeBackup(String guest, BackupOrder order) implements BackupEvent {}

    /** The order is to prove a backup. */
    record ProveBackup(String guest, BackupOrder order) implements BackupEvent {}

    /** The order is void. What it was for is ordered again. */
    record BackupOrderWithdrawn(String guest, long order, String reason) implements BackupEvent {}

    /** Something is due or requested, and no node can do it. */
    record BackupWaiting(String guest, String reason) implements BackupEvent {}

    /** No backup was made for twice the interval. */
    record BackupLate(String guest) implements BackupEvent {}

    /** A backup was made. The command is null if it was due. */
    record BackupFiled(String guest, long order, String commandId, Backup backup, TargetFacts target) implements BackupEvent {}

    /** A backup was not made. The command is null if it was due. */
    record BackupFailureFiled(String guest, long order, String commandId, BackupFailure failure) implements BackupEvent {}

    /** A proof has ended, with whatever verdict. The command is null if it was due. */
    record ProofFiled(String guest, long order, String commandId, Proof proof) implements BackupEvent {}
}
