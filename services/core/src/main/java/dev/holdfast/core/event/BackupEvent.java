package dev.holdfast.core.event;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.reason.Reason;
import java.time.Instant;

/** A decision about a guest's backups. None changes what runs where. */
public sealed interface BackupEvent extends GuestEvent {

    /** A person asked for a backup or a proof. */
    record BackupRequested(String guest, BackupRequest request, String who) implements BackupEvent {
        @Override
        public String summary() {
            return who + " asks for "
                    + (request.kind() == BackupOrder.Kind.MAKE ? "a backup of " : "a test restore of ") + guest;
        }
    }

    /** The order is to make a backup. */
    record MakeBackup(String guest, BackupOrder order) implements BackupEvent {
        @Override
        public String summary() {
            return order.node() + " is to back up " + guest + " to " + order.target();
        }
    }

    /** The order is to prove a backup. */
    record ProveBackup(String guest, BackupOrder order) implements BackupEvent {
        @Override
        public String summary() {
            return order.node() + " is to prove a backup of " + guest + " from " + order.target();
        }
    }

    /** The order is void. What it was for is ordered again. */
    record BackupOrderWithdrawn(String guest, long order, String reason) implements BackupEvent {
        @Override
        public String summary() {
            return "backup order " + order + " for " + guest + " is withdrawn: " + reason;
        }
    }

    /** Something is due or requested, and no node can do it. The {@link Reason#key} is null before rules 4. */
    record BackupWaiting(String guest, String reason, String reasonKey) implements BackupEvent {
        public BackupWaiting(String guest, String reason) {
            this(guest, reason, null);
        }

        @Override
        public String summary() {
            return "the backups of " + guest + " wait: " + reason;
        }
    }

    /** No backup was made for twice the interval. */
    record BackupLate(String guest) implements BackupEvent {
        @Override
        public String summary() {
            return "the backup of " + guest + " is late: none was made for twice its interval";
        }
    }

    /** A backup was made. The command is null if it was due. */
    record BackupFiled(String guest, long order, String commandId, Backup backup, TargetFacts target)
            implements BackupEvent {
        @Override
        public String summary() {
            return backup.node() + " made backup " + Backup.shortId(backup.id()) + " of " + guest + " at "
                    + backup.target() + (backup.isIncomplete() ? "; it is incomplete: " + backup.leftOut() : "");
        }
    }

    /** A backup was not made. The command is null if it was due. */
    record BackupFailureFiled(String guest, long order, String commandId, BackupFailure failure)
            implements BackupEvent {
        @Override
        public String summary() {
            return failure.node() + " could not back up " + guest + ": " + failure.reason();
        }
    }

    /** A proof has ended, with whatever verdict. The command is null if it was due. */
    record ProofFiled(String guest, long order, String commandId, Proof proof) implements BackupEvent {
        @Override
        public String summary() {
            return (proof.backup() == null ? "a backup" : "backup " + Backup.shortId(proof.backup())) + " of " + guest
                    + switch (proof.verdict()) {
                        case PROVEN -> " is proven on ";
                        case FAILED -> " failed its proof on ";
                        case NOT_PROVEN -> " could not be proven on ";
                    }
                    + proof.node() + (proof.detail().isBlank() ? "" : ": " + proof.detail());
        }
    }

    /** A request ends without a result. */
    record BackupRequestGivenUp(String guest, String commandId, String reason) implements BackupEvent {
        @Override
        public String summary() {
            return "the backup request for " + guest + " is given up: " + reason;
        }
    }

    /** The rules for its backups failed. Its order is void, and they rest for an hour so that other decisions go on. */
    record BackupRulesFailed(String guest, String reason) implements BackupEvent {
        @Override
        public String summary() {
            return "the backups of " + guest + " rest for an hour after an internal error (" + reason + ")";
        }
    }

    /** The last time for the guest's backup that has come. One is due if it is later than the time noted before. */
    record BackupTimeNoted(String guest, Instant time) implements BackupEvent {
        @Override
        public String summary() {
            return "the last time for a backup of " + guest + " was " + time;
        }
    }
}
