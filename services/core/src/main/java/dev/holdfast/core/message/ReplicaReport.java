package dev.holdfast.core.message;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** What replication reports of a guest's volume on its node, on {@code replica.reports} under the guest's name. */
public sealed interface ReplicaReport extends Message {

    String guest();

    /** The node that reports. */
    String node();

    Incarnation incarnation();

    /**
     * Filed by the owner: a snapshot exists.
     *
     * @param pauseMs how long the guest stood still for it, in milliseconds; 0 if it was stopped
     * @param last true if it was taken of the stopped volume for a ReplicateFinal: nothing can be newer
     * @param missed planned snapshots of this run that were left out so far, since the one before had not ended
     * @param next the owner's witness clock when the next one is due; null if none is planned
     * @param hookFailure which files are not in it, beginning with {@link #NOT_COPIED}, or what went wrong with the freeze
     *     hook; null if nothing did
     * @param command id of the command that asked for it; null if it was due
     */
    record SnapshotTaken(
            String guest, String node, Incarnation incarnation, Snapshot snapshot, long pauseMs, boolean last,
            long missed, Duration next, String hookFailure, String command)
            implements ReplicaReport {

        public static final String NOT_COPIED = "not copied: ";

        /** A {@code hookFailure} for people. */
        public static String problem(String hookFailure) {
            return hookFailure.startsWith(NOT_COPIED) ? hookFailure : "freeze hook: " + hookFailure;
        }

        /** Of the stopped volume, or otherwise beside the plan of any run. */
        public SnapshotTaken(
                String guest, String node, Incarnation incarnation, Snapshot snapshot, long pauseMs, boolean last) {
            this(guest, node, incarnation, snapshot, pauseMs, last, 0, null, null, null);
        }

        @Override
        public String summary() {
            return guest + " snapshot " + snapshot + ", guest paused " + pauseMs + " ms"
                    + (hookFailure == null ? "" : ", " + problem(hookFailure));
        }
    }

    /**
     * Filed by the owner: there is no snapshot this time, most often since the pause would have been too long.
     *
     * @param next the owner's witness clock when the next one is due; null if none is planned
     * @param command id of the command that asked for it; null if it was due
     */
    record SnapshotDropped(
            String guest, String node, Incarnation incarnation, long epoch, long pauseMs, String reason, Duration next,
            String command)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " snapshot dropped after a pause of " + pauseMs + " ms: " + reason;
        }
    }

    /**
     * Filed by the <em>target</em> once the snapshot is complete and durable there.
     *
     * @param base id of the snapshot it was built on; null if it was sent whole, or was the rest of a cut transfer
     */
    record Replicated(
            String guest, String node, Incarnation incarnation, Snapshot snapshot, long bytes, Duration took, String base)
            implements ReplicaReport {

        /** Sent whole. */
        public Replicated(
                String guest, String node, Incarnation incarnation, Snapshot snapshot, long bytes, Duration took) {
            this(guest, node, incarnation, snapshot, bytes, took, null);
        }

        @Override
        public String summary() {
            return guest + " replicated to " + node + ": " + snapshot + ", " + bytes + " bytes in " + took.toMillis()
                    + " ms";
        }
    }

    /**
     * Filed by the owner when a target could not be brought up to date.
     *
     * @param failures in a row
     * @param snapshot what was to be sent; null if there was none to send
     * @param nextTry the owner's witness clock when it is tried again; null if it is not, or not by this node
     */
    record ReplicationFailed(
            String guest, String node, Incarnation incarnation, String target, String reason, int failures,
            Snapshot snapshot, Duration nextTry)
            implements ReplicaReport {

        /** A last increment, which is not tried again unless the cluster decides so. */
        public ReplicationFailed(
                String guest, String node, Incarnation incarnation, String target, String reason, int failures) {
            this(guest, node, incarnation, target, reason, failures, null, null);
        }

        @Override
        public String summary() {
            return guest + " not replicated from " + node + " to " + target + " (failure " + failures + "): " + reason;
        }
    }

    /**
     * Filed by the owner now and then while a transfer takes long. It decides nothing.
     *
     * @param target node that it goes to
     * @param bytes sent so far
     * @param total bytes that it will be, as its storage estimates; 0 if that does not say
     * @param took since the target said what it wants
     * @param at the owner's witness clock
     */
    record TransferUnderWay(
            String guest, String node, Incarnation incarnation, String target, Snapshot snapshot, long bytes, long total,
            Duration took, Duration at)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " is being sent from " + node + " to " + target + ": " + bytes + " bytes"
                    + (total > 0 ? " of about " + total : "") + " in " + took.toSeconds() + " s";
        }
    }

    /** The replica is the guest's live volume now. */
    record ReplicaPromoted(String guest, String node, Incarnation incarnation, long epoch, Snapshot snapshot)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " replica promoted on " + node + " under epoch " + epoch + ": " + snapshot;
        }
    }

    /** The promotion was refused or failed; the volume is as it was. */
    record PromoteFailed(String guest, String node, Incarnation incarnation, long epoch, String reason)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " not promoted on " + node + " under epoch " + epoch + ": " + reason;
        }
    }

    /**
     * A superseded live volume is out of the way.
     *
     * @param epoch the epoch of the command
     * @param aside name under which what diverged is kept; empty if nothing had diverged
     * @param divergentBytes bytes that never left this node; 0 if nothing had diverged
     * @param from id of the snapshot beyond which it diverged; null if the order named none
     */
    record SetAsideDone(
            String guest, String node, Incarnation incarnation, long epoch, String aside, long divergentBytes,
            String from)
            implements ReplicaReport {
        @Override
        public String summary() {
            return aside.isEmpty()
                    ? guest + " on " + node + ": superseded volume had no unreplicated data"
                    : guest + " on " + node + ": divergent volume kept as " + aside + ", " + divergentBytes + " bytes";
        }
    }

    /** The volume could not be set aside; it is as it was. */
    record SetAsideFailed(String guest, String node, Incarnation incarnation, long epoch, String reason)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": superseded volume not set aside: " + reason;
        }
    }

    /** A divergent branch is deleted, or was not there any more. */
    record DropAsideDone(String guest, String node, Incarnation incarnation, String aside) implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": divergent branch " + aside + " deleted";
        }
    }

    /**
     * What became of a DeleteVolume.
     *
     * @param found whether the node had anything of the guest
     * @param failure null if it is deleted
     */
    record DeletionReport(String guest, String node, Incarnation incarnation, long epoch, boolean found, String failure)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " on " + node + (failure == null ? ": data deleted" : ": data not deleted: " + failure);
        }
    }

    /**
     * How large the disks of a running machine are.
     *
     * @param sizes bytes by file
     */
    record DiskSizes(String guest, String node, Incarnation incarnation, long epoch, Map<String, Long> sizes, Map<String, Long> unused)
            implements ReplicaReport {

        public DiskSizes {
            sizes = Collections.unmodifiableMap(new TreeMap<>(sizes));
            unused = Collections.unmodifiableMap(new TreeMap<>(unused));
        }

        /** Of a volume without unused disks. */
        public DiskSizes(String guest, String node, Incarnation incarnation, long epoch, Map<String, Long> sizes) {
            this(guest, node, incarnation, epoch, sizes, Map.of());
        }

        @Override
        public String summary() {
            return guest + " on " + node + ": bytes of its disks " + sizes;
        }
    }

    /** A divergent branch could not be deleted; what is left of it is still there. */
    record DropAsideFailed(String guest, String node, Incarnation incarnation, String aside, String reason)
            implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": divergent branch " + aside + " not deleted: " + reason;
        }
    }

    /** What a node's scrub knows by now. */
    record Scrubbed(String guest, Incarnation incarnation, CopyCheck check) implements ReplicaReport {
        @Override
        public String node() {
            return check.node();
        }

        @Override
        public String summary() {
            return guest + " on " + node() + ": scrub of its " + (check.live() ? "live disks" : "copy") + ", proven "
                    + (check.provenAt() == null ? "never" : check.provenAt()) + ", " + check.healed() + " blocks healed"
                    + (check.damage() == null ? "" : "; " + check.damage());
        }
    }

    /** What the node that runs a machine says of its mirror. */
    record MirrorReport(String guest, String node, Incarnation incarnation, Mirror mirror) implements ReplicaReport {
        @Override
        public String summary() {
            return guest + " on " + node + ": " + mirror;
        }
    }

    /**
     * What the source or the target says of a live migration.
     *
     * @param epoch of the target's run
     * @param reason null unless it failed
     */
    record MigrationReport(String guest, String node, Incarnation incarnation, long epoch, Outcome outcome, String reason)
            implements ReplicaReport {

        /** With either failure, a source promises that it has not handed over, and never will. */
        public enum Outcome { PREPARED, FAILED, IMPOSSIBLE }

        @Override
        public String summary() {
            return guest + " on " + node + ": live migration " + (outcome == Outcome.PREPARED ? "is prepared" : "failed: " + reason);
        }
    }
}
