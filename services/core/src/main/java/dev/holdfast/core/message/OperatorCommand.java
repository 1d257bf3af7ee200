package dev.holdfast.core.message;

import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.BalancePolicy;
import java.time.Duration;
import java.time.Instant;

/**
 * What a person, or a script in a person's name, asks of the cluster. Answered on {@code cluster.events} by
 * {@code CommandAnswered} with the same id.
 *
 * @param id a UUID chosen by the writer; a second record with the same id is ignored
 * @param at the writer's wall clock, for people; decides nothing
 * @param seen what the person saw when asking; null to be judged by the present state alone
 */
public record OperatorCommand(String id, String who, String why, Instant at, Request request, Seen seen)
        implements Message {

    /** One that is judged by the present state alone. */
    public OperatorCommand(String id, String who, String why, Instant at, Request request) {
        this(id, who, why, at, request, null);
    }

    /** What is asked. */
    public sealed interface Request {

        /** Name of the guest or node it is about; also the record's key. */
        String target();
    }

    /** What is asked of a node, not of a guest. */
    public sealed interface NodeRequest extends Request {

        String node();

        @Override
        default String target() {
            return node();
        }
    }

    /** What is asked of a guest. */
    public sealed interface GuestRequest extends Request {

        String guest();

        @Override
        default String target() {
            return guest();
        }
    }

    /** Declares or changes a guest; the specification itself is on {@code guest.specs} with the same id. */
    public record DeclareGuest(String guest) implements GuestRequest {}

    /**
     * Stops a guest and forgets it. Its volumes stay on the nodes.
     *
     * @param leaveRunning true to leave it running where it runs: it is forgotten once it has ended by itself
     */
    public record RemoveGuest(String guest, boolean leaveRunning) implements GuestRequest {}

    /** Wants the guest running. */
    public record RequestStart(String guest) implements GuestRequest {}

    /** Wants the guest stopped. */
    public record RequestStop(String guest) implements GuestRequest {}

    /** Wants the guest stopped, and gives up whatever it is in: an error, a move, a wait. */
    public record RequestDisable(String guest) implements GuestRequest {}

    /** Wants nothing to be decided about the guest, until another state is requested. */
    public record RequestIgnore(String guest) implements GuestRequest {}

    /**
     * Moves a running guest in an orderly way, without loss; one that is stopped goes there when it is started.
     *
     * @param to the node to move to; null lets placement choose
     * @param cold and the limit: see {@code Move}
     * @param live whether a machine stays unless it can migrate live
     */
    public record Switchover(String guest, String to, boolean cold, long bytesPerSecond, boolean live) implements GuestRequest {
        public Switchover(String guest, String to, boolean cold, long bytesPerSecond) {
            this(guest, to, cold, bytesPerSecond, false);
        }

        public Switchover(String guest, String to) {
            this(guest, to, false, 0);
        }
    }

    /** Gives up the live migration of a machine, unless it has switched over. */
    public record CancelMove(String guest) implements GuestRequest {}

    /** Ends the error state of a guest after a person has looked at it. */
    public record ClearGuest(String guest) implements GuestRequest {}

    /** Accepts the loss that the guest's GuestWaiting states: the freshest replica may be promoted. */
    public record AcceptLoss(String guest) implements GuestRequest {}

    /** Has the running guest copied now, whatever its interval and whether or not its replication is paused. */
    public record RequestReplication(String guest) implements GuestRequest {}

    /** Has the running guest copied no more, also on whichever node it runs next, until ResumeReplication. */
    public record PauseReplication(String guest) implements GuestRequest {}

    /** Has the guest copied again, as its specification says. */
    public record ResumeReplication(String guest) implements GuestRequest {}

    /**
     * Deletes a divergent branch of the guest for good.
     *
     * @param node the node that keeps it
     * @param aside its name there
     */
    public record DropDivergent(String guest, String node, String aside) implements GuestRequest {}

    /** What is asked about the work of a person on a guest. */
    public sealed interface GuestMaintenanceRequest extends GuestRequest {}

    /**
     * A person works on the guest: its probe only reports. The loss of its node is still failed over.
     *
     * @param duration log time after which it ends by itself, 1 s to 7 days
     */
    public record BeginGuestMaintenance(String guest, Duration duration) implements GuestMaintenanceRequest {}

    /** The guest's probe counts again. */
    public record EndGuestMaintenance(String guest) implements GuestMaintenanceRequest {}

    /** What is asked about the name or the data of a guest. */
    public sealed interface StorageRequest extends GuestRequest {}

    /**
     * Gives the guest another name.
     *
     * @param restart true to stop it for that, and start it again
     */
    public record RenameGuest(String guest, String to, boolean restart) implements StorageRequest {}

    /** Removes the guest, if it is there, and has every node delete its data. Backups stay. */
    public record DeleteGuestData(String guest) implements StorageRequest {}

    /**
     * Has a backup that is staged on that node take the place of the stopped guest's volume at its next start.
     *
     * @param label names the staged data
     */
    public record ReplaceVolume(String guest, String node, String backup, String label) implements StorageRequest {}

    /** About the snapshots that people take. */
    public sealed interface SnapshotCommand extends StorageRequest {}

    /** Take a snapshot, and keep it under that name. */
    public record TakeSnapshot(String guest, String name, boolean beforeUpdate) implements SnapshotCommand {}

    /** Let a named snapshot expire as any other. */
    public record DeleteSnapshot(String guest, String name) implements SnapshotCommand {}

    /** Start the guest from a named snapshot; without a name, cancel that. */
    public record RollBack(String guest, String name) implements SnapshotCommand {}

    /**
     * @param viewer SHA-256 of the viewer's public key; null if the action has no viewer
     * @param snapshot name of the one to which a rollback is checked; null for any other action
     */
    public record RequestAction(String guest, GuestAction action, String viewer, String snapshot, String disk) implements GuestRequest {

        public RequestAction(String guest, GuestAction action, String viewer, String snapshot) {
            this(guest, action, viewer, snapshot, null);
        }

        public RequestAction(String guest, GuestAction action, String viewer) {
            this(guest, action, viewer, null);
        }

        /** For an unused disk. */
        public static RequestAction toDelete(String guest, String disk) {
            return new RequestAction(guest, GuestAction.DELETE_DISK, null, null, disk);
        }
    }

    /** What is asked about a guest's backups. It changes nothing of what runs where. */
    public sealed interface BackupCommand extends GuestRequest {}

    /**
     * Has the guest replicated and then backed up now. Ends with a {@code BackupFiled}, {@code BackupFailureFiled} or
     * {@code BackupRequestGivenUp} that names this command.
     */
    public record RequestBackup(String guest) implements BackupCommand {}

    /**
     * Has a backup of the guest proven now. Ends with a {@code ProofFiled} or {@code BackupRequestGivenUp} that names this command.
     *
     * @param backup its id, or at least the first 4 digits; null for the newest
     */
    public record RequestProof(String guest, String backup) implements BackupCommand {}

    /** Moves every guest off the node and takes no new ones, until its next incarnation. */
    public record DrainNode(String node) implements NodeRequest {}

    /** Moves every guest off the node, which takes no new ones until EndMaintenance, whatever becomes of it meanwhile. */
    public record BeginMaintenance(String node) implements NodeRequest {}

    /** The node takes guests again. */
    public record EndMaintenance(String node) implements NodeRequest {}

    /**
     * The node is about to be stopped in an orderly way. Whoever asks stops it once nothing holds it any more.
     *
     * @param policy what becomes of its guests
     * @param reboot whether it comes back at once, for the policy CONDITIONAL
     */
    public record ShutdownNode(String node, ShutdownPolicy policy, boolean reboot) implements NodeRequest {}

    /**
     * The machine of a fenced node is gone for good, with all that was on it; another one takes its place.
     *
     * @param machine id of the new one, which must never have run as a node
     */
    public record ReplaceNode(String node, String machine) implements NodeRequest {}

    /**
     * Asks whether an orderly move of the guest, there and back, may be rehearsed now. It changes nothing: whoever asks
     * does it then, and the log knows why.
     *
     * @param maxLoss the guest's newest copy elsewhere must not be older; null for twice its replication interval
     */
    public record DrillGuest(String guest, Duration maxLoss) implements GuestRequest {}

    /**
     * Asks whether the loss of the node may be rehearsed now. It changes nothing: whoever asks takes the node's power
     * then, and the log knows why.
     *
     * @param maxLoss the newest copy elsewhere of each guest on it must not be older; null for twice its interval
     */
    public record DrillNode(String node, Duration maxLoss) implements NodeRequest {}

    /** A person confirms that the node is powered off: its guests cannot run. */
    public record ConfirmOff(String node) implements NodeRequest {}

    /**
     * Ends the promises to a silent node, so that its guests end and it is fenced.
     *
     * @param force true to do so although a guest that serves would then wait for a person
     */
    public record EndPromises(String node, boolean force) implements NodeRequest {}

    /** What is asked about the power of a node. */
    public sealed interface FenceRequest extends NodeRequest {}

    /**
     * Moves the guests off the node, cuts its power by one level, sees it fall silent and switches it on again.
     *
     * @param node name of the node
     * @param level name of the level; null for its first
     */
    public record TestFencing(String node, String level) implements FenceRequest {}

    /**
     * Has another node cut the power of this one. It stays off until RestorePower.
     *
     * @param node name of the node
     * @param withGuests true to cut it although guests may run there
     */
    public record CutPower(String node, boolean withGuests) implements FenceRequest {}

    /**
     * Has another node switch this one on.
     *
     * @param node name of the node
     */
    public record RestorePower(String node) implements FenceRequest {}

    /**
     * Has every live node read the levels of this node now. It switches nothing.
     *
     * @param node name of the node
     */
    public record CheckFencing(String node) implements FenceRequest {}

    /**
     * Has the node, which must run no guest, stop feeding its watchdog device. The device must reset it in time.
     *
     * @param node name of the node
     */
    public record TestWatchdog(String node) implements NodeRequest {}

    /**
     * Has the node admit one connection about an ISO image.
     *
     * @param viewer SHA-256 of the public key that it admits
     */
    public record RequestIso(String node, IsoAction action, String name, long bytes, String viewer) implements NodeRequest {}

    /** What is asked about claims and alerts. It changes nothing of what runs where. */
    public sealed interface AttentionRequest extends Request {

        @Override
        default String target() {
            return Subject.CLUSTER.name();
        }
    }

    /**
     * The person who asks works on that subject.
     *
     * @param takeOver true to replace another person's claim
     */
    public record ClaimTrouble(Subject subject, boolean takeOver) implements AttentionRequest {
        @Override
        public String target() {
            return subject.name();
        }
    }

    /** The person who asks no longer works on that subject. */
    public record ReleaseTrouble(Subject subject) implements AttentionRequest {
        @Override
        public String target() {
            return subject.name();
        }
    }

    /**
     * Turns alerts on, or changes their settling time.
     *
     * @param settle log time for which a trouble must be gone before it is over, 1 s to 24 h; null for 10 minutes
     */
    public record EnableAlerts(Duration settle) implements AttentionRequest {}

    /** Turns alerts off. */
    public record DisableAlerts() implements AttentionRequest {}

    /**
     * Holds new messages back. What is still wrong afterwards is sent then.
     *
     * @param duration log time, at most 7 days; zero ends the silence
     */
    public record SilenceAlerts(Duration duration) implements AttentionRequest {}

    /**
     * Has one node try once to send a test message, also while alerts are off or silenced. The result is an
     * {@code AlertAnswered} with this command's id.
     *
     * @param node null for any live node
     */
    public record TestAlert(String node) implements AttentionRequest {}

    @Override
    public String summary() {
        return who + " asks " + request.getClass().getSimpleName() + " " + request.target()
                + (why.isBlank() ? "" : ": " + why);
    }

    /** Planned work on the whole cluster. */
    public sealed interface PlanRequest extends Request {

        @Override
        default String target() {
            return "cluster";
        }
    }

    /** Switch protection off, for work on the network. */
    public record Disarm(Duration duration) implements PlanRequest {}

    /** Switch protection on again. */
    public record Arm() implements PlanRequest {}

    /** Stop all guests in order, and make last copies. */
    public record StopCluster(boolean powerOff) implements PlanRequest {}

    /**
     * Makes a new cluster the successor of one whose other hosts are lost.
     *
     * @param epochs the new cluster issues only greater ones, so that its orders outrank the old floors on the disks
     */
    public record TakeOver(String formerCluster, long epochs) implements PlanRequest {}

    /** End a stop of the cluster. */
    public record StartCluster() implements PlanRequest {}

    /** Drain, update and reboot one host after the other. */
    public record RebootCluster(String run, boolean comeBack) implements PlanRequest {}

    /** End a rolling reboot. */
    public record CancelReboot() implements PlanRequest {}

    /** Switch balancing on, or off without a policy. */
    public record SetBalancing(BalancePolicy policy) implements PlanRequest {}
}
