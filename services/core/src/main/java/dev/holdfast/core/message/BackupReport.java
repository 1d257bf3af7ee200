package dev.holdfast.core.message;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.node.Incarnation;
import java.time.Instant;

/** What became of a {@link BackupOrder}, on {@code replica.reports} under the guest's name. */
public sealed interface BackupReport extends Message {

    String guest();

    String node();

    Incarnation incarnation();

    /** The order's number. */
    long order();

    /** The node still works on it. Filed at least once a minute. */
    record BackupUnderWay(String guest, String node, Incarnation incarnation, long order, BackupProgress progress)
            implements BackupReport {
        @Override
        public String summary() {
            return node + " works on the backups of " + guest + ": " + progress.step();
        }
    }

    /** The backup is complete. */
    record BackupMade(String guest, String node, Incarnation incarnation, long order, Backup backup, TargetFacts target)
            implements BackupReport {
        @Override
        public String summary() {
            return node + " made backup " + Backup.shortId(backup.id()) + " of " + guest;
        }
    }

    /** No backup was made. */
    record BackupFailed(String guest, String node, Incarnation incarnation, long order, BackupFailure failure)
            implements BackupReport {
        @Override
        public String summary() {
            return node + " could not back up " + guest + ": " + failure.reason();
        }
    }

    /** A restored copy answered its probe. */
    record BackupProven(String guest, String node, Incarnation incarnation, long order, Proof proof)
            implements BackupReport {
        @Override
        public String summary() {
            return node + " proved a backup of " + guest;
        }
    }

    /** A proof failed, or could not be tried to its end. */
    record ProofFailed(String guest, String node, Incarnation incarnation, long order, Proof proof)
            implements BackupReport {
        @Override
        public String summary() {
            return node + " did not prove a backup of " + guest + ": " + proof.detail();
        }
    }

    /** By the node's calendar, the time of day of the guest's backup has come. It answers no order. */
    record BackupTimeReached(String guest, String node, Incarnation incarnation, Instant time) implements BackupReport {
        @Override
        public long order() {
            return 0;
        }

        @Override
        public String summary() {
            return node + " says that the last time for a backup of " + guest + " was " + time;
        }
    }
}
