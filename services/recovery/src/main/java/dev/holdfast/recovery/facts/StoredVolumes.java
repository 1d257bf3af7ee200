package dev.holdfast.recovery.facts;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.recovery.facts.GuestVolumes.Problem.Kind;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.promotion.LiveVolumeAge;
import dev.holdfast.storage.promotion.NewerReplica;
import dev.holdfast.storage.promotion.Rollback;
import dev.holdfast.storage.staging.Replacement;
import dev.holdfast.storage.staging.StagedVolume;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.zfs.LockedVolume;
import dev.holdfast.storage.zfs.RecordSize;
import dev.holdfast.storage.zfs.command.ZfsCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Creates, replaces and checks the live volumes of this node before a start, in directories or on ZFS. */
@NullMarked
public final class StoredVolumes implements GuestVolumes {

    private static final Duration ZFS_TIMEOUT = Duration.ofSeconds(60);

    private final VolumeDriver driver;
    private final Path volumes;
    private final Optional<String> dataset;

    /**
     * @param volumes the node's folder of volumes
     * @param dataset the node's ZFS dataset; empty if volumes are directories
     */
    public StoredVolumes(VolumeDriver driver, Path volumes, Optional<String> dataset) {
        this.driver = driver;
        this.volumes = volumes;
        this.dataset = dataset;
    }

    @Override
    public void expectDisks(String guest) throws IOException {
        if (dataset.isPresent()) {
            RecordSize.fitToDisks(new ZfsCommand(ZFS_TIMEOUT), dataset.get() + "/" + guest + "/live");
        }
    }

    @Override
    public void machineStarts(String guest) throws IOException {
        driver.machineStarts(guest);
    }

    @Override
    public void machineStopped(String guest, String disk, Map<String, BitSet> written) throws IOException {
        driver.machineStopped(guest, disk, written);
    }

    @Override
    public VolumeKind kept() {
        return dataset.isPresent() ? VolumeKind.ZFS : VolumeKind.DIRECTORY;
    }

    @Override
    public Path live(String guest) {
        return driver.livePath(guest);
    }

    @Override
    public void replace(GuestSpec guest, @Nullable VolumeReplacement order) throws IOException {
        new Replacement(volumes, dataset, guest.storageName())
                .carryOut(driver, order, MachineFiles.of(guest.machine()).all());
    }

    @Override
    public String checkRollback(GuestSpec guest, String snapshot) throws IOException {
        List<String> kept = rollback(guest).check(snapshot, dataset.isEmpty());
        return kept.isEmpty()
                ? "There is room for the rollback"
                : "There is room for the rollback. These files are not in the snapshot, and keep their present data: "
                        + String.join(", ", kept);
    }

    private Rollback rollback(GuestSpec guest) {
        return new Rollback(
                driver, guest.storageName(), MachineFiles.of(guest.machine()).all());
    }

    @Override
    public void rollBack(GuestEvent.StartGuest start) throws IOException {
        VolumeReplacement order = start.replacement();
        try {
            rollback(start.spec())
                    .to(new LiveOrigin(start.epoch(), start.incarnation(), order.snapshot()), order.epoch());
        } catch (IOException failed) {
            throw new IOException(
                    "cannot roll back to snapshot %s: %s. To start without it, run 'guest rollback %s --cancel'"
                            .formatted(order.backup(), Failure.describe(failed), start.guest()),
                    failed);
        }
    }

    @Override
    public Optional<Problem> check(GuestSpec spec, boolean isCopied) throws IOException {
        String guest = spec.storageName();
        FolderCheck folder = new FolderCheck(live(guest));
        try {
            if (dataset.isEmpty() && !Files.notExists(live(guest))) {
                // To the driver, a folder that cannot be read is not there.
                folder.requireReadable();
            }
            if (!driver.hasLive(guest)) {
                return Optional.of(new Problem(
                        "there is no live volume at " + live(guest),
                        isUntouched(guest) ? Kind.NOTHING_THERE : Kind.DAMAGED));
            }
            Optional<String> unusable = driver.whyUnusable(guest);
            if (unusable.isPresent()) {
                return Optional.of(new Problem(unusable.get(), lacksKey(guest) ? Kind.REFUSED : Kind.DAMAGED));
            }
            requireUsable(spec, folder, isCopied);
            return Optional.empty();
        } catch (Damage damage) {
            return Optional.of(new Problem(String.valueOf(damage.getMessage()), Kind.DAMAGED));
        }
    }

    private void requireUsable(GuestSpec spec, FolderCheck folder, boolean isCopied) throws IOException {
        List<String> files = MachineFiles.of(spec.machine()).all();
        folder.requireRoom(spec.machine() == null && spec.runAs() == null);
        folder.tryWriting();
        new ExpectedContent(driver, spec.storageName()).require(files, isCopied);
        if (isCopied && spec.machine() != null) {
            new ExpectedContent(driver, spec.storageName()).requireNoShorter(spec.machine());
        }
        for (String file : files) {
            if (folder.find(file).filter(BasicFileAttributes::isRegularFile).isPresent()) {
                folder.requireReadable(file);
                folder.requireWritable(file);
            }
        }
    }

    private boolean isUntouched(String guest) throws IOException {
        try {
            return driver.isUntouched(guest);
        } catch (UncheckedIOException unreadable) {
            return false;
        }
    }

    private boolean lacksKey(String guest) throws IOException {
        return dataset.isPresent() && LockedVolume.isLocked(new ZfsCommand(ZFS_TIMEOUT), dataset.get(), guest);
    }

    @Override
    public boolean holdsData(String guest) throws IOException {
        if (!Files.isDirectory(live(guest))) {
            return false;
        }
        FolderCheck folder = new FolderCheck(live(guest));
        folder.requireReadable();
        return !folder.isEmpty() && driver.hasLive(guest);
    }

    @Override
    public boolean isInSnapshot(String guest, String file) throws IOException {
        return new ExpectedContent(driver, guest).includes(file);
    }

    @Override
    public void acceptIfEmpty(String guest, long epoch) throws IOException {
        new ExpectedContent(driver, guest).acceptIfEmpty(epoch);
    }

    /** A directory is promoted by copying it. ZFS needs no room for that, and the state of its pool is in the heartbeats. */
    @Override
    public boolean lacksRoom(String guest) {
        try {
            if (dataset.isPresent() || driver.hasLive(guest)) {
                return false;
            }
            long free = volumes.toFile().getUsableSpace();
            // What is half empty has room for a copy of anything: no manifest needs to be read.
            return free < volumes.toFile().getTotalSpace() / 2 && free < driver.roomToPromote(guest);
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public Optional<String> promoted(String guest, long epoch) throws IOException {
        return driver.origin(guest).filter(made -> made.epoch() == epoch).map(LiveOrigin::snapshot);
    }

    @Override
    public boolean wentBack(String guest, Snapshot copy) throws IOException {
        return new LiveVolumeAge(driver, guest).isOlderThan(copy);
    }

    /**
     * Empty, or with what was imported for it. A start that is refused may leave files of its own, such as the empty disks of a
     * machine, and the next one goes on with them.
     */
    @Override
    public Optional<Problem> create(String guest) throws IOException {
        StagedVolume staged = staged(guest);
        if (staged.stage() == StagedVolume.Stage.PARTIAL) {
            return Optional.of(new Problem(
                    "an import of its data is running here or was interrupted: 'guest import' resumes it, "
                            + "or starts over with --anew; for a restore, run 'backup restore' again",
                    Kind.REFUSED));
        }
        if (staged.stage() == StagedVolume.Stage.WHOLE) {
            new NewerReplica(driver).keepBeforeRestore(guest);
        }
        driver.create(guest);
        if (StagedVolume.isEmpty(live(guest))) {
            if (staged.takeOver(live(guest))) {
                driver.create(guest);
            } else {
                staged.markNew(live(guest));
            }
        }
        Optional<Problem> unusable = driver.whyUnusable(guest).map(reason -> new Problem(reason, Kind.REFUSED));
        return unusable.isPresent() || StagedVolume.isEmpty(live(guest)) || hasNotRun(staged, guest)
                ? unusable
                : Optional.of(new Problem(
                        "the volume of the new guest is not empty: " + live(guest)
                                + ". To begin empty, move its files away. To use a removed guest's data, remove this guest and add it"
                                + " without --fresh",
                        Kind.REFUSED));
    }

    /** Snapshots are taken of a guest that runs: they count if this node was cut off before it noted the start. */
    private boolean hasNotRun(StagedVolume staged, String guest) throws IOException {
        return staged.isNew(live(guest)) && driver.snapshots(guest).isEmpty();
    }

    @Override
    public void started(String guest) throws IOException {
        staged(guest).started();
    }

    private StagedVolume staged(String guest) {
        return StagedVolume.of(volumes, dataset, guest);
    }
}
