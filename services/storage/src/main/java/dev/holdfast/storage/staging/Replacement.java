package dev.holdfast.storage.staging;

import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The order to put a staged volume in the place of a guest's live volume. A person's command gives it, and the node carries it out at
 * the guest's next start, when the guest runs nowhere. The live volume becomes a branch.
 */
public final class Replacement {

    /** Name of the branch. */
    public static final String BRANCH = "before-restore";

    private final String guest;
    private final StagedVolume staged;
    private final Path order;
    /** The epoch of the last order that was carried out. */
    private final Path done;

    /** The arguments are those of {@link StagedVolume#of}. */
    public Replacement(Path volumes, Optional<String> dataset, String guest) {
        this.guest = guest;
        this.staged = StagedVolume.of(volumes, dataset, guest);
        this.order = StagedVolume.place(volumes).resolve(guest + ".replaces");
        this.done = order.resolveSibling(guest + ".replaced");
    }

    /** Gives the order. It is void for a live volume that was promoted after that epoch: the guest has been elsewhere since. */
    public void order(long epoch) throws IOException {
        write(order, epoch);
    }

    /** Whether the volume was replaced after that epoch. Then a copy of that epoch is older, whatever the snapshots here say. */
    public boolean cameAfter(long epoch) throws IOException {
        return read(done).filter(ordered -> ordered >= epoch).isPresent();
    }

    public void withdraw() throws IOException {
        if (Files.deleteIfExists(order)) {
            sync(order.getParent());
        }
    }

    /** Does what was ordered, if anything. It can run again after a cut at any step. The guest must not run. */
    public void carryOut(VolumeDriver driver) throws IOException {
        Long epoch = read(order).orElse(null);
        if (epoch == null) {
            return;
        }
        boolean isVoid =
                driver.origin(guest).filter(origin -> origin.epoch() > epoch).isPresent();
        if (!isVoid && staged.stage() == StagedVolume.Stage.WHOLE) {
            write(done, epoch);
            exchange(driver);
        }
        if (driver.hasLive(guest)) {
            // Mounts a dataset that has just been renamed.
            driver.create(guest);
            staged.started();
        }
        withdraw();
    }

    private void exchange(VolumeDriver driver) throws IOException {
        // An unmounted dataset looks empty.
        driver.create(guest);
        if (!StagedVolume.isEmpty(driver.livePath(guest)) || hasSnapshotsInside()) {
            driver.setAside(guest, BRANCH, driver.divergence(guest, ""));
            driver.create(guest);
        }
        staged.takeOver(driver.livePath(guest));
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

    private static void write(Path file, long epoch) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        sync(Files.writeString(next, Long.toString(epoch)));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.getParent());
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
