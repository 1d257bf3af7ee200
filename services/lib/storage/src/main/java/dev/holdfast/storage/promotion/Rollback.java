package dev.holdfast.storage.promotion;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Makes a guest's live volume from an older snapshot, and keeps what it replaces as a branch. It can run again after a cut.
 *
 * @param files of its machine: those that the snapshot lacks keep their data
 */
public record Rollback(VolumeDriver driver, String guest, List<String> files) {

    private static final String BRANCH = "before-rollback";
    private static final long MIB = 1L << 20;
    /** The image store leaves so much free. */
    private static final long IMAGE_RESERVE_BYTES = 512 * MIB;

    /** Of a program. */
    public Rollback(VolumeDriver driver, String guest) {
        this(driver, guest, List.of());
    }

    /**
     * Returns those of the files that a rollback to that snapshot would keep. It changes nothing, and the guest may run.
     *
     * @param isCopied whether the storage copies a snapshot to make a volume of it
     * @throws Failure.NoSpace if the copies would not fit
     */
    public List<String> check(String snapshot, boolean isCopied) throws IOException {
        long bytes = driver.find(guest, snapshot)
                .orElseThrow(() -> Failure.noSnapshot(snapshot))
                .bytes();
        long needed = isCopied ? bytes + (files.isEmpty() ? 0 : IMAGE_RESERVE_BYTES) : 0;
        Path live = driver.livePath(guest);
        List<String> held = files.isEmpty()
                ? files
                : SnapshotContent.of(driver, guest, snapshot, files).files();
        List<String> kept = files.stream()
                .filter(file -> !held.contains(file) && Files.exists(live.resolve(file)))
                .toList();
        try (FileCalls calls = new FileCalls()) {
            for (String file : kept) {
                needed += calls.status(FileCalls.ABSOLUTE, Names.absolute(live.resolve(file)))
                        .held();
            }
        }
        Path place = isCopied ? live.getParent() : live;
        long free = place.toFile().getUsableSpace();
        if (free < needed) {
            throw new Failure.NoSpace("the rollback needs %s, and %s are free at %s. Free some room, and ask again"
                    .formatted(
                            ByteSizeText.of(Math.ceilDiv(needed, MIB) * MIB),
                            ByteSizeText.of(free / MIB * MIB),
                            place));
        }
        return kept;
    }

    /**
     * The guest must not run.
     *
     * @param origin the start that carries the order, and the snapshot
     * @param orderedAt the cluster's greatest epoch when it was ordered
     */
    public void to(LiveOrigin origin, long orderedAt) throws IOException {
        MirrorStore mirror = new MirrorStore(driver, guest);
        KeptFiles kept = new KeptFiles(driver, guest);
        Optional<LiveOrigin> since = driver.origin(guest)
                .filter(made -> made.epoch() > orderedAt && made.snapshot().equals(origin.snapshot()));
        // A mirror that was promoted from this snapshot also holds all that is to be undone.
        if (since.isEmpty() || mirror.addedWrites(since.get().epoch())) {
            // Before live is touched: if the snapshot or the room is missing, nothing has changed.
            driver.prepare(guest, origin.snapshot());
            // What an unfinished rollback still owes would be left in its branch.
            kept.copyBack();
            if (driver.hasLive(guest)) {
                kept.setAside(BRANCH, files);
            }
            mirror.forgetAddedWrites();
            driver.promote(guest, origin);
            new ExpectedContent(driver, guest).acceptIfEmpty(origin.epoch() - 1);
        }
        kept.copyBack();
    }
}
