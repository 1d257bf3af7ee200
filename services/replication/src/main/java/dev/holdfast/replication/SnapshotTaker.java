package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.FolderInUse;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.replication.mirror.RunSnapshots;
import dev.holdfast.storage.promotion.SnapshotSequence;
import dev.holdfast.storage.volume.CheckedPause;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes single snapshots of one run's live volume, and drops those of a damaged volume. For one thread. */
@NullMarked
final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    /** Longer than any storage takes for a snapshot that does not pause the guest. */
    private static final Duration WITHOUT_PAUSE = Duration.ofHours(1);

    /** The result of one attempt. A pause is how long the guest stood still. */
    sealed interface Result {}

    /** @param problem the files that were left out, or the failure of a hook */
    record Taken(
            Snapshot snapshot, Duration pause, @Nullable String problem) implements Result {}

    record Dropped(Duration pause, String reason, boolean lacksSpace) implements Result {}

    private final StartGuest start;
    private final Owner owner;
    private final OwnedProcess process;
    private final VolumeDriver driver;
    private final Supplier<Duration> clock;
    private final Consumer<ReplicaReport> reports;
    private final Supplier<Optional<GuestState>> known;
    private final String volume;
    private final FolderInUse folder;

    SnapshotTaker(
            StartGuest start,
            Owner owner,
            OwnedProcess process,
            VolumeDriver driver,
            Supplier<Duration> clock,
            Consumer<ReplicaReport> reports,
            Supplier<Optional<GuestState>> known) {
        this.start = start;
        this.owner = owner;
        this.process = process;
        this.driver = driver;
        this.clock = clock;
        this.reports = reports;
        this.known = known;
        this.volume = start.spec().storageName();
        this.folder = new FolderInUse(driver.livePath(volume), process.folderNote());
    }

    /** To be called once, when the guest is first seen running. */
    void prepare() {
        // The first check records which folder and disks belong to this run.
        damage();
        try {
            if (process.disks() != null) {
                driver.machineStarted(volume, process.disks());
            }
        } catch (IOException | RuntimeException failed) {
            LOG.info("the first snapshot of {} reads its disks whole: {}", start.guest(), Failure.describe(failed));
        }
        process.takeUp();
    }

    /** Reports the volumes that a restore, a rollback or a promotion has set aside. */
    void reportBranches() {
        new FoundBranches(owner, driver, reports).tellAll(volume);
    }

    /** Rule R12: the remains of a damaged volume must not replace good copies. So it is checked before, during and after. */
    Result take(RunSnapshots.Listener listener) {
        Optional<String> before = damage();
        if (before.isPresent()) {
            return new Dropped(Duration.ZERO, before.get(), false);
        }
        boolean paused = !driver.isAtomic();
        Pause pause = paused ? process.pause() : process.withoutPause();
        SnapshotOutcome outcome;
        try {
            long sequence = new SnapshotSequence(driver, volume, start.epoch()).next(known.get());
            listener.before(sequence);
            outcome = driver.snapshot(new SnapshotRequest(
                    volume,
                    start.epoch(),
                    sequence,
                    owner.node(),
                    owner.incarnation(),
                    clock,
                    new CheckedPause(pause, () -> damage().isEmpty()),
                    paused ? start.spec().replication().maxPause() : WITHOUT_PAUSE,
                    paused ? process.disks() : null,
                    LongTransfer.ofReading(start.guest(), owner, start.epoch(), sequence, reports, clock)));
        } catch (IOException | RuntimeException failed) {
            // The next snapshot may succeed, so no failure may end the replication.
            return new Dropped(Duration.ZERO, Failure.describe(failed), false);
        }
        Duration stood = paused ? outcome.pause() : Duration.ZERO;
        Optional<String> after = damage();
        if (after.isPresent()) {
            return new Dropped(stood, after.get(), false);
        }
        return switch (outcome) {
            case SnapshotOutcome.Taken taken ->
                new Taken(
                        taken.snapshot().snapshot(),
                        stood,
                        problem(taken.leftOut(), pause instanceof HookedPause hooked ? hooked.failure() : null));
            case SnapshotOutcome.Dropped drop ->
                new Dropped(stood, drop.detail(), drop.reason() == SnapshotOutcome.Reason.NO_SPACE);
        };
    }

    /** Why the volume may not be the one that the guest writes to. */
    private Optional<String> damage() {
        try {
            RunningDisks disks = process.disks();
            MachineFiles files = MachineFiles.of(start.spec().machine());
            folder.requirePresent(disks == null ? files.disks() : disks.files(), files.firmware());
            if (disks instanceof QemuDisks running) {
                running.requireSameFiles(driver.livePath(volume));
            }
            return Optional.empty();
        } catch (IOException damaged) {
            return Optional.of(Failure.describe(damaged));
        }
    }

    /** The files that were left out come first, because readers check how the sentence begins. */
    private static @Nullable String problem(@Nullable String leftOut, @Nullable String hookFailure) {
        if (leftOut == null) {
            return hookFailure;
        }
        return hookFailure == null ? leftOut : leftOut + "; freeze hook: " + hookFailure;
    }
}
