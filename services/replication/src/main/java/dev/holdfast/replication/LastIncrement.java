package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.FolderNote;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.promotion.LiveVolumeAge;
import dev.holdfast.storage.promotion.SnapshotSequence;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StoppedMachine;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The last increment of a guest that stands still for good: one more snapshot, and the target gets exactly that one.
 * Nothing newer will come from this node.
 */
final class LastIncrement {

    private static final int ATTEMPTS = 3;
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);

    /** Nobody waits for a guest that does not run. */
    private static final Duration ANY_TIME = Duration.ofHours(1);

    private final Owner owner;
    private final VolumeDriver driver;
    private final Supplier<Duration> clock;
    private final SnapshotSender sender;
    private final Consumer<ReplicaReport> reports;
    private final Path runFolder;

    LastIncrement(
            Owner owner, VolumeDriver driver, Supplier<Duration> clock, SnapshotSender sender,
            Consumer<ReplicaReport> reports, Path runFolder) {
        this.owner = owner;
        this.driver = driver;
        this.clock = clock;
        this.sender = sender;
        this.reports = reports;
        this.runFolder = runFolder;
    }

    /**
     * Why the order cannot be carried out; null if it can. The volume may come from an earlier incarnation of this node,
     * which has heard of no start since. But an order that is older than a start is none any more.
     *
     * @param heard the newest start that this incarnation was told; null for none
     */
    static String refusal(ReplicateFinal order, StartGuest heard, boolean mayRun) {
        if (heard != null && heard.epoch() > order.epoch()) {
            return "its newest start here is of epoch " + heard.epoch() + ", not " + order.epoch();
        }
        return mayRun ? "it may still run here" : null;
    }

    /**
     * Takes it and sends it, or reports that it could not.
     *
     * @param known the guest as the log shows it; null if that was not read yet
     * @param mayRun whether a process of the guest may be there; asked again once the snapshot is taken, for one that was
     *     started meanwhile has written to what was read
     * @param isOvertaken whether a later start or a deletion waits for this to end; it is asked often
     */
    void carryOut(ReplicateFinal order, StartGuest heard, GuestState known, BooleanSupplier mayRun, BooleanSupplier isOvertaken)
            throws InterruptedException {
        String refusal = refusal(order, heard, mayRun.getAsBoolean());
        if (refusal != null) {
            notTaken(order, refusal);
            return;
        }
        if (known == null) {
            notTaken(order, "this node has not read the guest's state yet");
            return;
        }
        try {
            MachineSpec machine = known.spec().machine();
            ExpectedContent expected = new ExpectedContent(driver, order.storageName());
            // Before the check, so that a loss cannot fall between the two.
            Pause pause = expected.whileNothingIsLost(MachineFiles.of(machine).all());
            requireWhole(expected, known);
            if (known.isAtRest()) {
                requireNoOlderThanItsCopies(order.storageName(), known);
            }
            requireFitToStart(order.storageName(), known);
            switch (take(order, known, pause, isOvertaken)) {
                case SnapshotOutcome.Dropped dropped -> {
                    requireWhole(expected, known);
                    boolean hasChanged = dropped.reason() == SnapshotOutcome.Reason.PAUSE_BROKEN;
                    notTaken(order, hasChanged ? "files were deleted or replaced while it was read" : dropped.detail());
                }
                case SnapshotOutcome.Taken taken when mayRun.getAsBoolean() ->
                    notTaken(order, "it was started meanwhile");
                // Whoever moves a guest is to lose nothing by it: it stays with the files that no copy holds.
                case SnapshotOutcome.Taken taken when taken.leftOut() != null -> notTaken(order, taken.leftOut());
                case SnapshotOutcome.Taken taken -> send(order, taken.snapshot().snapshot(), isOvertaken);
            }
        } catch (Damage damage) {
            // DamageRules knows this report by its first words.
            failed(order, GuestReport.StartFailed.DAMAGED_VOLUME + damage.getMessage(), 1);
        } catch (IOException | CancellationException unreadable) {
            notTaken(order, unreadable.getMessage());
        }
    }

    private static void requireWhole(ExpectedContent expected, GuestState known) throws IOException {
        MachineSpec machine = known.spec().machine();
        boolean isCopied = !known.replicas().isEmpty();
        expected.require(MachineFiles.of(machine).all(), isCopied);
        if (machine != null && isCopied) {
            expected.requireNoShorter(machine);
        }
    }

    /** A guest that moves is not started here first. As damage, an older volume lets it go on from the newer replica. */
    private void requireFitToStart(String volume, GuestState known) throws IOException {
        if (known.isDamagedOn(owner.node())) {
            new FolderNote(runFolder, known.name(), known.lastWriter().epoch()).requireNoSubstitute(driver.livePath(volume));
        }
        Optional<Snapshot> copy = LiveVolumeAge.newestCopy(known, owner.node());
        if (copy.isPresent() && new LiveVolumeAge(driver, volume).isOlderThan(copy.get())) {
            throw new Damage(driver.livePath(volume) + " went back, and is older than a replica");
        }
    }

    /** No start has looked at the volume of a stopped guest, and its snapshot would outrank the replicas. */
    private void requireNoOlderThanItsCopies(String volume, GuestState known) throws IOException {
        Optional<Snapshot> newest = driver.newest(volume).map(StoredSnapshot::snapshot);
        for (Snapshot replica : known.replicas().values()) {
            if (replica.owner().equals(owner.node()) && newest.filter(own -> own.isAtLeast(replica)).isEmpty()
                    && !driver.hasUnreadable(volume, replica.id())) {
                throw new IOException("it is older than a replica");
            }
        }
    }

    private SnapshotOutcome take(ReplicateFinal order, GuestState known, Pause pause, BooleanSupplier isOvertaken) throws IOException {
        boolean machine = known.spec().machine() != null;
        long sequence = new SnapshotSequence(driver, order.storageName(), order.epoch()).next(Optional.of(known));
        return driver.snapshot(new SnapshotRequest(
                order.storageName(), order.epoch(), sequence, owner.node(), owner.incarnation(), clock, pause, ANY_TIME,
                machine && !driver.isAtomic() ? new StoppedMachine() : null, (_, _) -> giveWay(isOvertaken)));
    }

    private static void giveWay(BooleanSupplier isOvertaken) {
        if (isOvertaken.getAsBoolean()) {
            throw new CancellationException("it was started or deleted meanwhile");
        }
    }

    /** One that is overtaken ends without a report: the next run sends newer snapshots. */
    private void send(ReplicateFinal order, Snapshot last, BooleanSupplier isOvertaken) throws InterruptedException {
        reports.accept(new ReplicaReport.SnapshotTaken(
                order.guest(), owner.node(), owner.incarnation(), last, 0, true));
        if (order.target().equals(owner.node())) {
            // In a cluster with one voter, the snapshot may have nowhere to go.
            return;
        }
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            LongTransfer reported = new LongTransfer(order.guest(), owner, order.target(), last, reports, clock);
            switch (sender.from(order.storageName()).send(order.guest(), last, order.target(), reported.andThen(_ -> giveWay(isOvertaken)))) {
                case SnapshotSender.Sent.Arrived arrived -> {
                    return;
                }
                case SnapshotSender.Sent.Unusable kept -> {
                    failed(order, kept.reason(), attempt);
                    return;
                }
                case SnapshotSender.Sent.Failed _ when isOvertaken.getAsBoolean() -> {
                    return;
                }
                case SnapshotSender.Sent.Failed failure -> {
                    if (attempt == ATTEMPTS) {
                        failed(order, failure.reason(), attempt);
                    } else {
                        Thread.sleep(BETWEEN_ATTEMPTS);
                    }
                }
            }
        }
    }

    private void notTaken(ReplicateFinal order, String why) {
        failed(order, "no complete snapshot of the stopped volume could be taken: " + why, 1);
    }

    private void failed(ReplicateFinal order, String reason, int attempts) {
        reports.accept(new ReplicaReport.ReplicationFailed(
                order.guest(), owner.node(), owner.incarnation(), order.target(), reason, attempts));
    }
}
