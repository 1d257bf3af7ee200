package dev.holdfast.storage.staging;

import dev.holdfast.core.volume.VolumeReplacement;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.promotion.KeptFiles;
import dev.holdfast.storage.promotion.NewerReplica;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Puts a staged volume in the place of a guest's live volume, at the guest's next start, when it runs nowhere. The live
 * volume becomes a branch. The order comes from the log, and names the label of the staged data. While the previous
 * release's schemas are in force, the order is a file.
 */
public final class Replacement {

    /** Name of the branch. */
    public static final String BRANCH = "before-restore";

    private final String guest;
    private final StagedVolume staged;
    private final Path label;
    private final Path order;
    /** The epoch of the last order that was carried out. */
    private final Path done;

    /** The arguments are those of {@link StagedVolume#of}. */
    public Replacement(Path volumes, Optional<String> dataset, String guest) {
        this.guest = guest;
        this.staged = StagedVolume.of(volumes, dataset, guest);
        this.order = StagedVolume.place(volumes).resolve(guest + ".replaces");
        this.label = order.resolveSibling(guest + ".label");
        this.done = order.resolveSibling(guest + ".replaced");
    }

    /** Gives what is staged a new label, for an order to name. */
    public String label() throws IOException {
        String fresh = UUID.randomUUID().toString();
        AtomicFile.replace(label, fresh);
        return fresh;
    }

    /** Gives the order as a file; see {@link VolumeReplacement#epoch}. */
    public void order(long epoch) throws IOException {
        AtomicFile.replace(order, Long.toString(epoch));
    }

    /** Whether the volume was replaced after that epoch. Then a copy of that epoch is older, whatever the snapshots here say. */
    public boolean cameAfter(long epoch) throws IOException {
        return read(done).filter(ordered -> ordered >= epoch).isPresent();
    }

    /** Makes every order void. To be called before the staged data changes. */
    public void withdraw() throws IOException {
        for (Path file : List.of(label, order)) {
            if (Files.deleteIfExists(file)) {
                Durable.sync(file.getParent());
            }
        }
    }

    /** Deletes whatever was staged for the guest, and says whether anything was. */
    public boolean erase() throws IOException {
        boolean found = staged.stage() != StagedVolume.Stage.NOTHING;
        withdraw();
        staged.discard();
        return found;
    }

    /**
     * Does what was ordered, if anything. It can run again after a cut at any step. The guest must not run.
     *
     * @param logged the order on the log; null for none
     * @param files of its machine: those that the staged data lacks keep their data
     */
    public void carryOut(VolumeDriver driver, VolumeReplacement logged, List<String> files) throws IOException {
        KeptFiles kept = new KeptFiles(driver, guest);
        Long epoch = names(logged) ? Long.valueOf(logged.epoch()) : read(order).orElse(null);
        if (epoch == null) {
            kept.copyBack();
            return;
        }
        boolean isVoid =
                driver.origin(guest).filter(origin -> origin.epoch() > epoch).isPresent();
        if (!isVoid && staged.stage() == StagedVolume.Stage.WHOLE) {
            if (!cameAfter(epoch)) {
                new NewerReplica(driver).keepBeforeRestore(guest);
            }
            AtomicFile.replace(done, epoch.toString());
            exchange(driver, files);
            new ExpectedContent(driver, guest).acceptIfEmpty(epoch);
        }
        if (driver.hasLive(guest)) {
            // Mounts a dataset that has just been renamed.
            driver.create(guest);
            staged.started();
        }
        kept.copyBack();
        withdraw();
    }

    /** The same for a program. */
    public void carryOut(VolumeDriver driver, VolumeReplacement logged) throws IOException {
        carryOut(driver, logged, List.of());
    }

    private boolean names(VolumeReplacement logged) throws IOException {
        return logged != null && Files.exists(label) && Files.readString(label).equals(logged.label());
    }

    private void exchange(VolumeDriver driver, List<String> files) throws IOException {
        // An unmounted dataset looks empty.
        driver.create(guest);
        if (!StagedVolume.isEmpty(driver.livePath(guest)) || hasSnapshotsInside()) {
            new KeptFiles(driver, guest).setAside(BRANCH, files);
            driver.create(guest);
        }
        staged.takeOver(driver.livePath(guest));
        driver.create(guest);
    }

    /** ZFS keeps snapshots in the dataset, and does not destroy it then, even if it is empty. */
    private boolean hasSnapshotsInside() throws IOException {
        return staged instanceof StagedDataset dataset && dataset.liveHasSnapshots();
    }

    private static Optional<Long> read(Path file) throws IOException {
        try {
            return Optional.of(Long.parseLong(Files.readString(file).strip()));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (NumberFormatException damaged) {
            throw new IOException(file + " is damaged. Delete it, and run 'backup restore --replace' again", damaged);
        }
    }
}
