package dev.holdfast.core.state;

import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A guest as the log shows it.
 *
 * @param requested what its owner wants now: the specification's word, or a later command's
 * @param removing to be forgotten as soon as nothing can run it
 * @param runners P(guest): everything that may be running it (rule R8)
 * @param discharged the last runners discharged by their own node's report, newest last, at most eight
 * @param lastWriter null until it was started for the first time
 * @param replicas per node the newest complete snapshot it reported (soft state)
 * @param liveCopies nodes that hold a live volume of it, made by a start or a promotion
 * @param promotedFrom id of the snapshot that was promoted last; null if none ever was
 * @param asideAsked per node the incarnation that was asked to set its volume aside
 * @param move the move under way; null for none
 * @param finalSnapshot the snapshot of the stopped volume, since its last stop; null if there is none
 * @param handFailures failed attempts to send the last increment of the present move
 * @param outage the outage under way; null for none
 * @param waiting why it does not run though it should; null if it need not wait
 * @param lossAccepted a person accepted the loss of the next promotion
 * @param replication how its volume is being copied, and what diverged
 * @param backups null unless its specification says {@code backup:}
 * @param supervision null if there is none of it
 * @param disks bytes of each disk in its volume, by file, as the node that ran it said last (soft state)
 * @param replacement of its volume by a backup, from the order until a start is confirmed; null for none
 * @param generationId of a machine with a uuid: it changes whenever that may have gone back in time; null for none
 * @param snapshots that people took, oldest first
 * @param mirror what was last recorded of its mirror; null for nothing
 * @param migration its last live migration; null for none
 * @param surplus per node the epoch of the live migration or mirrored run that left a volume there with no data of its own
 * @param plan what order, load and planned work know of it
 * @param volumes which of its volumes can be trusted
 * @param guestless the voters without guests, as in the settings; kept here for those who know a guest and not the cluster
 */
public record GuestState(
        String name,
        GuestSpec spec,
        RequestedState requested,
        boolean removing,
        GuestPhase phase,
        List<Runner> runners,
        List<Discharged> discharged,
        LastWriter lastWriter,
        Map<String, Snapshot> replicas,
        Collection<String> liveCopies,
        String promotedFrom,
        Map<String, String> asideAsked,
        Move move,
        Snapshot finalSnapshot,
        int handFailures,
        Attempts attempts,
        Outage outage,
        Waiting waiting,
        boolean lossAccepted,
        Replication replication,
        Backups backups,
        Supervision supervision,
        Map<String, Long> disks,
        VolumeReplacement replacement,
        String generationId,
        List<NamedSnapshot> snapshots,
        Mirror mirror,
        Migration migration,
        Map<String, Long> surplus,
        GuestPlan plan,
        VolumeStatus volumes,
        List<String> guestless) {

    public static final int DISCHARGED_KEPT = 8;

    /** A GuestWaiting in force. */
    public record Waiting(String reason, List<String> refused, String reasonKey) {

        /** Each may stand within another reason. */
        static final List<String> OF_A_LOSS = List.of(
                "both-volumes-away", "later-replica-refused", "former-target-ahead", "rule-keeps-newer-replica", "loss-too-large",
                "damaged-in-cold-start", "writer-stopped", "writer-awaited", "writer-replaced");

        public Waiting {
            refused = List.copyOf(refused);
        }

        /** Whether a person can end the wait by accepting a loss. Before rules 4 a reason had no code, and its words are frozen. */
        public boolean endsWithAcceptedLoss() {
            return reasonKey == null
                    ? reason.contains("accept the loss")
                    : OF_A_LOSS.stream().anyMatch(code -> reasonKey.contains("#" + code + "("));
        }

        /** One that was decided before rules 4. */
        public Waiting(String reason, List<String> refused) {
            this(reason, refused, null);
        }
    }

    public GuestState {
        runners = List.copyOf(runners);
        discharged = List.copyOf(discharged);
        replicas = Sorted.map(replicas);
        liveCopies = Sorted.set(liveCopies);
        asideAsked = Sorted.map(asideAsked);
        snapshots = List.copyOf(snapshots);
        disks = Sorted.map(disks);
        surplus = Sorted.map(surplus);
        plan = plan == null ? GuestPlan.NONE : plan;
        volumes = volumes == null ? VolumeStatus.NONE : volumes;
        guestless = List.copyOf(guestless);
    }

    /** One whose disks are not known. */
    public GuestState(
            String name, GuestSpec spec, RequestedState requested, boolean removing, GuestPhase phase, List<Runner> runners,
            List<Discharged> discharged, LastWriter lastWriter, Map<String, Snapshot> replicas,
            Collection<String> liveCopies, String promotedFrom, Map<String, String> asideAsked, Move move,
            Snapshot finalSnapshot, int handFailures, Attempts attempts, Outage outage, Waiting waiting,
            boolean lossAccepted, Replication replication, Backups backups, Supervision supervision) {
        this(name, spec, requested, removing, phase, runners, discharged, lastWriter, replicas, liveCopies,
                promotedFrom, asideAsked, move, finalSnapshot, handFailures, attempts, outage, waiting, lossAccepted,
                replication, backups, supervision, Map.of(), null, null, List.of(), null, null, Map.of(), null, null, List.of());
    }

    /** One without backups. */
    public GuestState(
            String name, GuestSpec spec, RequestedState requested, boolean removing, GuestPhase phase, List<Runner> runners,
            List<Discharged> discharged, LastWriter lastWriter, Map<String, Snapshot> replicas, Collection<String> liveCopies,
            String promotedFrom, Map<String, String> asideAsked, Move move, Snapshot finalSnapshot, int handFailures,
            Attempts attempts, Outage outage, Waiting waiting, boolean lossAccepted, Replication replication) {
        this(name, spec, requested, removing, phase, runners, discharged, lastWriter, replicas, liveCopies, promotedFrom,
                asideAsked, move, finalSnapshot, handFailures, attempts, outage, waiting, lossAccepted, replication, null, null);
    }

    public static GuestState declared(GuestSpec spec) {
        return new GuestState(
                spec.name(), spec, spec.requestedState(), false, new GuestPhase.Idle(), List.of(), List.of(), null,
                Map.of(), Set.of(), null, Map.of(), null, null, 0, Attempts.NONE, null, null, false,
                Replication.NONE);
    }

    /** Its backups; {@link Backups#NONE} if nothing is decided about them. */
    public Backups backupsOrNone() {
        return backups == null ? Backups.NONE : backups;
    }

    /** Its supervision; {@link Supervision#NONE} if there is none. */
    public Supervision supervised() {
        return supervision == null ? Supervision.NONE : supervision;
    }

    /** For each node that cannot start it, the end of a sentence that begins with the node. */
    public Map<String, String> lacks() {
        return supervised().lacks();
    }

    /** Whether the node is to hold its volume. */
    public boolean isTarget(String node) {
        return spec.replication().isTarget(node) && !guestless.contains(node);
    }

    /** Whether it may be placed on the node: it is allowed there, and its volume is sent there. */
    public boolean allows(String node) {
        return spec.allows(node) && !guestless.contains(node);
    }

    /** Whether the guest should be running. */
    public boolean isWanted() {
        return requested == RequestedState.STARTED && !removing && !(phase instanceof GuestPhase.Errored);
    }

    /** Whether any incarnation of that node may be running it. */
    public boolean mayRunOn(String node) {
        for (Runner runner : runners) {
            if (runner.node().equals(node)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it wrote last on that node, and the volume is still there. */
    public boolean hasNewestVolumeOn(String node) {
        return lastWriter != null && lastWriter.node().equals(node) && liveCopies.contains(node);
    }

    /** Whether it has data, runs nowhere, and stays so until somebody starts it. */
    public boolean isAtRest() {
        boolean staysDown = phase instanceof GuestPhase.Errored || phase instanceof GuestPhase.Idle && requested != RequestedState.STARTED;
        return staysDown && runners.isEmpty() && lastWriter != null && !removing;
    }

    /** Whether that node has a replica that was taken after the guest's last write. */
    public boolean hasFinalSnapshotOn(String node) {
        return replicas.containsKey(node) && plan.isFinal(replicas.get(node), finalSnapshot);
    }

    /**
     * The node that alone has all its data, in its newest volume, a mirror or a final snapshot. Once a drain has asked for a new last
     * copy, no earlier one counts: a person may have changed the volume.
     */
    public Optional<String> onlyHolder() {
        Set<String> holders = holdersOfNewestData();
        return holders.stream().findFirst().filter(_ -> holders.size() == 1);
    }

    /** The nodes that have all that its last run wrote, in the order of their names. */
    public Set<String> holdersOfNewestData() {
        if (lastWriter == null) {
            return Set.of();
        }
        Set<String> holders = new TreeSet<>();
        boolean hasVolume = hasNewestVolumeOn(lastWriter.node());
        boolean isDrained = hasVolume && plan.lastCopy() != null && !plan.lastCopy().occasion().isEmpty();
        if (hasVolume) {
            holders.add(lastWriter.node());
        }
        if (!isDrained) {
            completeMirror().ifPresent(complete -> holders.add(complete.node()));
        }
        if (!isDrained || plan.lastCopy().isOfDrain()) {
            replicas.keySet().stream().filter(this::hasFinalSnapshotOn).forEach(holders::add);
        }
        return holders;
    }

    public boolean hasUnsavedDataOn(String node) {
        return onlyHolder().filter(node::equals).isPresent();
    }

    /** Its specification, with what was requested by command since it was declared. */
    public GuestSpec specInForce() {
        return spec.with(GuestSpec::requestedState, requested);
    }

    /** Bytes of each disk in its volume that its specification does not name, by file. */
    public Map<String, Long> unusedDisks() {
        Map<String, Long> unused = new TreeMap<>(disks);
        if (spec.machine() != null) {
            spec.machine().disks().forEach(disk -> unused.remove(disk.file()));
        }
        return unused;
    }

    /** The node that it is on its way to, before its start is ordered there; null for none. */
    public String destination() {
        return switch (phase) {
            case GuestPhase.Promoting promoting -> promoting.node();
            case GuestPhase.Promoted promoted -> promoted.node();
            case GuestPhase.Handing handing -> handing.target();
            case GuestPhase.Idle _, GuestPhase.Starting _, GuestPhase.Running _, GuestPhase.Stopping _, GuestPhase.Errored _ ->
                migration != null && migration.isBeforeSwitch() ? migration.target().node() : null;
        };
    }

    /** Memory of the virtual machine that it is; 0 if it is none. */
    public long machineBytes() {
        return spec.machine() == null ? 0 : spec.machine().memoryBytes();
    }

    /** What it leaves on the nodes if it is removed now; empty if it never ran, or all of it was lost. */
    public Optional<EarlierData> data() {
        return Optional.ofNullable(lastWriter).map(writer -> new EarlierData(
                writer.node(), writer.incarnation(), writer.epoch(), writer.lastSentAt(), List.copyOf(liveCopies),
                replicas, promotedFrom)).filter(data -> data.newestOn().isPresent());
    }

    public Optional<NamedSnapshot> snapshot(String snapshotName) {
        return snapshots.stream().filter(each -> each.name().equals(snapshotName)).findFirst();
    }

    /** The name of the snapshot that its next start goes back to. */
    public Optional<String> rollback() {
        return Optional.ofNullable(replacement).filter(order -> order.snapshot() != null).map(VolumeReplacement::backup);
    }

    /** Its mirror, if the log proves that it has every acknowledged write. */
    public Optional<Mirror> completeMirror() {
        return Optional.ofNullable(mirror).filter(recorded -> recorded.isCompleteFor(lastWriter));
    }

    public boolean isMirroredOn(String node) {
        return completeMirror().filter(complete -> complete.node().equals(node)).isPresent();
    }

    /** The second copy of an earlier mirrored run, while no later run has been mirrored. */
    public Optional<PreviousCopy> previousCopy() {
        return Optional.ofNullable(volumes.previous()).filter(copy -> lastWriter.epoch() > copy.epoch());
    }

    /** Whether that node has said that it cannot use its live volume. */
    public boolean isDamagedOn(String node) {
        return volumes.damaged().containsKey(node);
    }

    /** Whether a person has accepted a loss, and no replica has been chosen for that yet. */
    public boolean acceptsAnyLoss() {
        return lossAccepted && volumes.accepted() == null;
    }

    /** Whether a person has accepted the loss of all that is newer than this replica. */
    public boolean acceptsLossAfter(Snapshot replica) {
        return acceptsAnyLoss() || lossAccepted && replica.isAtLeast(volumes.accepted());
    }

    /** Whether its volume on that node is damaged, and could still be started from if it returned. */
    public boolean awaitsVolumeOn(String node) {
        return isDamagedOn(node)
                && (hasNewestVolumeOn(node) || volumes.previous() != null && volumes.previous().isVolumeOn(node) && !asideAsked.containsKey(node));
    }

    public Optional<Migration> openMigration() {
        return Optional.ofNullable(migration).filter(last -> last.stage() != Migration.Stage.ENDED);
    }

    /** Whether it answered until it migrated live, and has not been heard to answer since. */
    public boolean awaitsProbeAfterMigration() {
        return outage != null && Duration.ZERO.equals(outage.started()) && migration != null
                && phase instanceof GuestPhase.Running running && running.runner().equals(migration.target());
    }

    /** Whether it runs on another node, so that a run on this one is only the idle end of a live migration. */
    public boolean isPassiveOn(String node) {
        return migration != null && phase instanceof GuestPhase.Running running && !running.runner().node().equals(node);
    }

    public GuestEdit edit() {
        return new GuestEdit(this);
    }

    /** This guest after those changes. */
    public GuestState edited(Consumer<GuestEdit> change) {
        GuestEdit edit = edit();
        change.accept(edit);
        return edit.done();
    }

    /** What it puts on a node: what it used last, or else what it declares. */
    public Usage demand() {
        return plan.usage() != null ? plan.usage() : Usage.declared(spec);
    }
}
