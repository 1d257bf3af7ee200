package dev.holdfast.core.event;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.time.Duration;
import java.util.List;

/** A decision about a guest. */
public sealed interface GuestEvent extends Event
        permits VolumeEvent, GuestEvent.GuestOrder, GuestEvent.GuestDeclared, GuestEvent.DataTakenOver, GuestEvent.GuestRemoving,
                GuestEvent.GuestRemoved, GuestEvent.GuestRequested, GuestEvent.MoveBegun, GuestEvent.MoveEnded,
                GuestEvent.GuestWaiting, GuestEvent.ReplicationPaused, GuestEvent.ReplicationResumed,
                GuestEvent.FinalSnapshotKnown, GuestEvent.PromotionCompleted, GuestEvent.AttemptVoid, GuestEvent.StartConfirmed,
                GuestEvent.RunnerDischarged, GuestEvent.RunnerFound, GuestEvent.GuestAnswering, GuestEvent.GuestUnanswering,
                GuestEvent.GuestRecovered, GuestEvent.GuestErrored, GuestEvent.ErrorCleared, GuestEvent.LossAccepted,
                GuestEvent.NeverStarted, GuestEvent.VolumeSetAside, GuestEvent.AsideDropped, BackupEvent, SupervisionEvent,
                StorageEvent, MirrorEvent, ScrubEvent {

    String guest();

    @Override
    default String entity() {
        return guest();
    }

    /** A decision that a node carries out: it also goes to a command topic, keyed by guest. */
    sealed interface GuestOrder extends GuestEvent, Message {

        long epoch();

        String node();

        Incarnation incarnation();

        @Override
        String summary();
    }

    /** An order to recovery, on {@code guest.commands}. */
    sealed interface GuestCommand extends GuestOrder {}

    /** An order to replication, on {@code replica.commands}. */
    sealed interface ReplicaCommand extends GuestOrder {}

    /** An order that touches the volume, and so has to name it. */
    sealed interface VolumeOrder extends ReplicaCommand {

        /** Null for the guest's name. */
        String storedAs();

        /** See {@link GuestSpec#storageName}. */
        default String storageName() {
            return storedAs() == null ? guest() : storedAs();
        }
    }

    /**
     * Declared, or its specification changed.
     *
     * @param fresh whether the replicas of this new guest may replace those of a removed one
     * @param changes what its writer says has changed; empty for a new guest, and if the writer did not say
     */
    record GuestDeclared(String guest, GuestSpec spec, boolean fresh, List<String> changes) implements GuestEvent {
        public GuestDeclared {
            changes = List.copyOf(changes);
        }

        public GuestDeclared(String guest, GuestSpec spec) {
            this(guest, spec, false, List.of());
        }

        @Override
        public String summary() {
            if (!changes.isEmpty()) {
                return guest + " changed: " + String.join("; ", changes);
            }
            return guest + " declared, requested state: " + spec.requestedState().name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** It goes on with what a removed guest of its name left on the nodes. */
    record DataTakenOver(String guest, EarlierData data) implements GuestEvent {
        @Override
        public String summary() {
            if (data.inherited() != null) {
                return guest + " goes on with its data from the cluster before the takeover, on " + data.node();
            }
            return guest + " takes over the data of the removed guest with the same name; the newest copy is on "
                    + data.newestOn().orElse(data.node());
        }
    }

    /**
     * To be forgotten as soon as nothing can run it.
     *
     * @param leaveRunning whether it is left running until it ends by itself
     */
    record GuestRemoving(String guest, boolean leaveRunning) implements GuestEvent {
        @Override
        public String summary() {
            return guest + (leaveRunning ? " keeps running and is removed when it ends" : " is being removed");
        }
    }

    /** Forgotten; its volumes stay where they are. */
    record GuestRemoved(String guest) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " removed; its volumes stay on the nodes";
        }
    }

    /** A person wants it started or stopped. */
    record GuestRequested(String guest, RequestedState state) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": requested state is now " + state.name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** It is to leave the live node it runs on. */
    record MoveBegun(String guest, Move move) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " is to move" + (move.to() == null ? "" : " to " + move.to()) + ": "
                    + (move.cause() != null ? move.cause() : move.purpose().name().toLowerCase(java.util.Locale.ROOT));
        }
    }

    /** The move ended, by arriving or by being given up. */
    record MoveEnded(String guest, boolean arrived, String reason) implements GuestEvent {
        @Override
        public String summary() {
            return guest + (arrived ? " moved: " : " not moved: ") + PlainReason.of(reason);
        }
    }

    /**
     * It should run and does not, and this is why; the current one replaces the one before.
     *
     * @param refused for each candidate node why it was refused
     * @param reasonKey the {@link Reason#key} of reason and refusals; null before rules 4
     */
    record GuestWaiting(String guest, String reason, List<String> refused, String reasonKey) implements GuestEvent {

        public GuestWaiting {
            refused = List.copyOf(refused);
        }

        @Override
        public String summary() {
            return guest + " waits: " + PlainReason.of(reason)
                    + (refused.isEmpty() ? "" : " (" + String.join("; ", refused) + ")");
        }
    }

    /**
     * Make a replica the live volume.
     *
     * @param minimum the replica promoted must hold at least this
     * @param dataLoss what is lost by it: the owner's last beat minus the snapshot; zero for none, null if unknown
     */
    record PromoteReplica(
            String guest, long epoch, String node, Incarnation incarnation, Snapshot minimum, Duration dataLoss, String storedAs,
            Mirror mirror)
            implements VolumeOrder {

        public PromoteReplica(
                String guest, long epoch, String node, Incarnation incarnation, Snapshot minimum, Duration dataLoss) {
            this(guest, epoch, node, incarnation, minimum, dataLoss, null, null);
        }

        @Override
        public String summary() {
            return guest + ": promote replica on " + node + " under epoch " + epoch + ", at least " + minimum
                    + (mirror == null ? "" : ", with the mirror that decision " + mirror.decision() + " recorded as in sync");
        }
    }

    /** Send the last increment of the stopped volume from its owner to the target. */
    record ReplicateFinal(
            String guest, long epoch, String node, Incarnation incarnation, String target,
            Incarnation targetIncarnation, String storedAs)
            implements VolumeOrder {

        public ReplicateFinal(
                String guest, long epoch, String node, Incarnation incarnation, String target, Incarnation targetIncarnation) {
            this(guest, epoch, node, incarnation, target, targetIncarnation, null);
        }

        @Override
        public String summary() {
            return guest + ": send the final snapshot from " + node + " to " + target;
        }
    }

    /**
     * Move a superseded live volume out of the way, keeping what diverged.
     *
     * @param epoch the epoch that superseded it
     * @param promoted id of the snapshot that was promoted elsewhere last: what the volume holds beyond it has
     *     diverged; null if none ever was
     */
    record SetAside(String guest, long epoch, String node, Incarnation incarnation, String promoted, String storedAs, long surplus)
            implements VolumeOrder {

        public SetAside(
                String guest, long epoch, String node, Incarnation incarnation, String promoted) {
            this(guest, epoch, node, incarnation, promoted, null, 0);
        }

        @Override
        public String summary() {
            return guest + ": set aside the volume on " + node + ", superseded by epoch " + epoch;
        }
    }

    /**
     * Take a snapshot of the running guest now and send it to every target.
     *
     * @param command id of the command that asks for it; the report of the snapshot names it
     */
    record ReplicateNow(String guest, long epoch, String node, Incarnation incarnation, String command)
            implements ReplicaCommand {
        @Override
        public String summary() {
            return guest + ": replicate now from " + node;
        }
    }

    /**
     * Take no snapshots of this run by the plan and try no transfer again, or do so again.
     *
     * @param hold true to hold, false to go on
     */
    record HoldReplication(String guest, long epoch, String node, Incarnation incarnation, boolean hold)
            implements ReplicaCommand {
        @Override
        public String summary() {
            return guest + (hold ? ": pause replication from " : ": resume replication from ") + node;
        }
    }

    /**
     * Delete a divergent branch for good.
     *
     * @param epoch the epoch that superseded it
     * @param why who wants it gone, for people
     */
    record DropAside(String guest, long epoch, String node, Incarnation incarnation, String aside, String why, String storedAs)
            implements VolumeOrder {

        public DropAside(
                String guest, long epoch, String node, Incarnation incarnation, String aside, String why) {
            this(guest, epoch, node, incarnation, aside, why, null);
        }

        @Override
        public String summary() {
            return guest + ": delete divergent branch " + aside + " on " + node + ": " + why;
        }
    }

    /** Delete all that is kept of a removed guest. The order has an epoch of its own. */
    record DeleteVolume(String guest, long epoch, String node, Incarnation incarnation, String storedAs)
            implements VolumeOrder {
        @Override
        public String summary() {
            return guest + ": delete its data on " + node;
        }
    }

    /** Its volume is copied no more, wherever it runs, until a person says so. */
    record ReplicationPaused(String guest, String who, String why) implements GuestEvent {
        @Override
        public String summary() {
            return guest + "'s replication is paused by " + who + (why.isBlank() ? "" : ": " + why);
        }
    }

    /** Its volume is copied again. */
    record ReplicationResumed(String guest) implements GuestEvent {
        @Override
        public String summary() {
            return guest + "'s replication is resumed";
        }
    }

    /** The snapshot of the stopped volume is known; the target must have exactly it. */
    record FinalSnapshotKnown(String guest, Snapshot snapshot) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": last snapshot is " + snapshot;
        }
    }

    /** The outstanding promotion was carried out. */
    record PromotionCompleted(String guest, long epoch, String node, Snapshot snapshot, Duration dataLoss)
            implements GuestEvent {
        @Override
        public String summary() {
            return guest + " promoted on " + node + ": " + snapshot
                    + (dataLoss == null ? ", data loss unknown" : ", data loss window " + dataLoss.toMillis() + " ms");
        }
    }

    /** The outstanding promotion or hand-over will not come to be: placement starts again. */
    record AttemptVoid(String guest, String node, String reason) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": attempt on " + node + " cancelled: " + PlainReason.of(reason);
        }
    }

    /**
     * Start it.
     *
     * @param newVolume true only for a guest that has never started: an empty volume is made
     * @param replacement of its volume, to be carried out first; null for none
     * @param generationId of a machine with a uuid; null for none
     */
    record StartGuest(
            String guest, long epoch, String node, Incarnation incarnation, boolean newVolume, GuestSpec spec,
            VolumeReplacement replacement, String generationId, Runner incoming)
            implements GuestCommand {

        /** A start that replaces no volume. */
        public StartGuest(
                String guest, long epoch, String node, Incarnation incarnation, boolean newVolume, GuestSpec spec) {
            this(guest, epoch, node, incarnation, newVolume, spec, null, null, null);
        }

        @Override
        public String summary() {
            return guest + ": start on " + node + " under epoch " + epoch
                    + (incoming == null ? "" : ", paused until " + incoming.node() + " hands it over");
        }
    }

    /**
     * Stop it.
     *
     * @param failing true if it is stopped because it does not answer: its end counts as a failure
     */
    record StopGuest(
            String guest, long epoch, String node, Incarnation incarnation, boolean failing, String reason)
            implements GuestCommand {
        public static StopGuest of(String guest, Runner runner, boolean failing, String reason) {
            return new StopGuest(guest, runner.epoch(), runner.node(), runner.incarnation(), failing, reason);
        }

        @Override
        public String summary() {
            return guest + ": stop on " + node + ": " + PlainReason.of(reason);
        }
    }

    /** The node reported that the guest's process runs. */
    record StartConfirmed(String guest, Runner runner) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " started on " + runner.node() + " under epoch " + runner.epoch();
        }
    }

    /** How a runner came to its end. */
    enum Ending {
        /** Stopped as commanded. */
        ASKED,
        /** Ended by itself, failed to start, or was stopped because it did not answer. */
        FAILED,
        /** The node refused the start; nothing ran. */
        REFUSED,
        /** Its incarnation was fenced or succeeded. */
        LOST
    }

    /**
     * That runner cannot run the guest (rule R8).
     *
     * @param ending how it came to its end
     * @param writerSentAt the node's clock at the last beat of that incarnation; null if it is known already, or says nothing (rule D5)
     * @param reportedAt the node's clock at its own report of it; null if it was proven otherwise
     */
    record RunnerDischarged(
            String guest, Runner runner, Ending ending, Duration writerSentAt, Duration reportedAt, String proof)
            implements GuestEvent {
        @Override
        public String summary() {
            return guest + " is not running on " + runner + ": " + PlainReason.of(proof);
        }
    }

    /** A beat names a runner that this log never issued, or has discharged: it counts until it is discharged. */
    record RunnerFound(String guest, Runner runner) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " may be running on " + runner + ", but the log has no such start";
        }
    }

    /** Its service answers. */
    record GuestAnswering(String guest, String node, long epoch) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " answers on " + node;
        }
    }

    /** Its service does not answer, though its process runs. */
    record GuestUnanswering(String guest, String node, long epoch, String detail) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " does not answer on " + node + ": " + detail;
        }
    }

    /**
     * The receipt of an outage: it answers again. All durations are log time since the outage began, null where
     * that phase was not passed.
     *
     * @param fence node, incarnation and rule that discharged the runner before; null if none was fenced
     * @param dataLoss the owner's last beat minus the snapshot; zero for none, null if unknown
     * @param snapshot what was promoted; null if the newest copy itself was started
     * @param live whether it was no outage, but the wait for the first probe after a live migration
     */
    record GuestRecovered(
            String guest, String node, long epoch, Duration outage, Duration suspected, Duration fenced,
            Duration promoted, Duration started, String fence, Duration dataLoss, String snapshot, boolean live)
            implements GuestEvent {
        /** The end of a real outage. */
        public GuestRecovered(
                String guest, String node, long epoch, Duration outage, Duration suspected, Duration fenced,
                Duration promoted, Duration started, String fence, Duration dataLoss, String snapshot) {
            this(guest, node, epoch, outage, suspected, fenced, promoted, started, fence, dataLoss, snapshot, false);
        }

        @Override
        public String summary() {
            if (live) {
                return guest + " runs on " + node + " after its live migration, without an outage";
            }
            return guest + " recovered on " + node + " after " + outage.toMillis() + " ms, data loss window "
                    + (dataLoss == null ? "unknown" : dataLoss.toMillis() + " ms");
        }
    }

    /**
     * Given up until a person clears it.
     *
     * @param stuck what did not end when it was told to; the error is over with it. Null if only a person ends it
     */
    record GuestErrored(String guest, String reason, Runner stuck) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " is in error: " + reason;
        }
    }

    /** A person cleared the error. */
    record ErrorCleared(String guest) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": error cleared";
        }
    }

    /** A person accepted the loss, or the wait for the last writer to be over. */
    record LossAccepted(String guest) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": loss accepted";
        }
    }

    /** Its first start never came about: no volume was made, so it is a new guest again. */
    record NeverStarted(String guest, String node, String proof) implements GuestEvent {
        @Override
        public String summary() {
            return guest + " has never started on " + node + ": " + proof;
        }
    }

    /**
     * A superseded volume is out of the way.
     *
     * @param aside name of what diverged, kept on that node; empty if nothing had diverged
     * @param epoch the epoch that superseded it
     * @param from id of the snapshot beyond which it diverged; null if there was none
     */
    record VolumeSetAside(String guest, String node, String aside, long divergentBytes, long epoch, String from)
            implements GuestEvent {
        @Override
        public String summary() {
            return aside.isEmpty()
                    ? guest + ": superseded volume on " + node + " had no unreplicated data"
                    : guest + ": divergent volume on " + node + " kept as " + aside + ", " + divergentBytes + " bytes";
        }
    }

    /** A divergent branch is gone for good. */
    record AsideDropped(String guest, String node, String aside) implements GuestEvent {
        @Override
        public String summary() {
            return guest + ": divergent branch " + aside + " on " + node + " deleted";
        }
    }

    /** Do something to that run, at most once. The disks are those of the specification, if the action needs them. */
    record PerformAction(
            String guest, long epoch, String node, Incarnation incarnation, String command, String who, GuestAction action,
            String viewer, List<MachineDisk> disks, String snapshot) implements GuestCommand {

        public PerformAction {
            disks = List.copyOf(disks);
        }

        @Override
        public String summary() {
            return guest + ": " + who + " " + action.words() + " on " + node;
        }
    }
}
