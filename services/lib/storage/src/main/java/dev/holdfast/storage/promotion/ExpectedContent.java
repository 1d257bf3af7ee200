package dev.holdfast.storage.promotion;

import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FolderCheck;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the live volume of a guest that has run must hold: something, if its newest snapshot does, and each of the machine's
 * files that this snapshot has (rule R12). The snapshot is read only if something is missing.
 */
public record ExpectedContent(VolumeDriver driver, String guest) {

    /**
     * The guest must not run.
     *
     * @param files of its machine
     * @param isCopied whether the log knows of a replica. Then its snapshots went with whatever else is missing here
     * @throws Damage if it lacks what it had
     */
    public void require(List<String> files, boolean isCopied) throws IOException {
        FolderCheck live = new FolderCheck(driver.livePath(guest));
        boolean isEmpty = live.isEmpty();
        List<String> lacking = lacking(live, files);
        if (!isEmpty && lacking.isEmpty()) {
            return;
        }
        Optional<StoredSnapshot> newest = driver.newest(guest);
        SnapshotContent had = newest.isPresent()
                ? SnapshotContent.of(driver, guest, newest.get().id(), lacking)
                : new SnapshotContent(!isCopied, isCopied ? lacking : List.of());
        String but = newest.isPresent() ? ", but its newest snapshot " : ", and its snapshots there are gone";
        if (isEmpty && !CopyRule.mayMakeBlank(false, !had.isEmpty() && !isEmptyOnPurpose(newest))) {
            throw new Damage(live.folder() + " is empty" + but + (newest.isPresent() ? "has files" : ""));
        }
        for (String file : lacking) {
            if (!CopyRule.mayMakeBlank(false, had.files().contains(file))) {
                throw new Damage(
                        live.folder().resolve(file) + fault(live, file) + but + (newest.isPresent() ? "holds it" : ""));
            }
        }
    }

    /**
     * For a snapshot of the stopped guest. It is dropped if the volume is replaced, loses a name or has one of the files cut short from
     * now on, because as the newest snapshot it would hide that loss from {@link #require}.
     */
    public Pause whileNothingIsLost(List<String> files) throws IOException {
        FolderCheck live = new FolderCheck(driver.livePath(guest));
        FolderOutline before = FolderOutline.of(live, files);
        return new Pause.NotRunning(() -> FolderOutline.of(live, files).hasLostNothingSince(before));
    }

    private static List<String> lacking(FolderCheck live, List<String> files) throws IOException {
        List<String> lacking = new ArrayList<>();
        for (String file : files) {
            if (!SnapshotContent.hasData(live, file)) {
                lacking.add(file);
            }
        }
        return lacking;
    }

    /** Whether the newest snapshot holds that file. */
    public boolean includes(String file) throws IOException {
        Optional<StoredSnapshot> newest = driver.newest(guest);
        return newest.isPresent() && !heldBy(newest.get().id(), List.of(file)).isEmpty();
    }

    /** Whether the live volume has each file of the snapshot, no disk is shorter there, and all can be read at their beginning. */
    boolean hasFilesOf(String snapshot) {
        try {
            require(List.of(), false);
            requireSizes(snapshot, _ -> true);
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }

    /**
     * A disk that has the size which its specification gives is meant to be so.
     *
     * @throws Damage if another disk is shorter than in the snapshot that the volume goes back to
     */
    public void requireNoShorter(MachineSpec machine) throws IOException {
        Path live = driver.livePath(guest);
        List<String> disks = machine.disks().stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK)
                .filter(disk -> disk.sizeBytes() == null
                        || live.resolve(disk.file()).toFile().length() < disk.sizeBytes())
                .map(MachineDisk::file)
                .toList();
        Optional<String> base = disks.isEmpty() ? Optional.empty() : baseOfLive();
        try {
            if (base.isPresent()) {
                requireSizes(base.get(), disks::contains);
            }
        } catch (Damage shorter) {
            throw shorter;
        } catch (IOException unreadableSnapshot) {
            // That says nothing against the live volume.
        }
    }

    /** ZFS would have to mount the snapshot of a promotion, which no failover should wait for. */
    private Optional<String> baseOfLive() throws IOException {
        Optional<StoredSnapshot> newest = driver.newest(guest);
        Optional<LiveOrigin> promoted = driver.origin(guest)
                .filter(origin -> newest.isPresent()
                        && origin.epoch() > newest.get().snapshot().epoch());
        return promoted.isPresent()
                ? promoted.map(LiveOrigin::snapshot).filter(_ -> !driver.isAtomic())
                : newest.map(StoredSnapshot::id);
    }

    private void requireSizes(String snapshot, Predicate<String> which) throws IOException {
        FolderCheck live = new FolderCheck(driver.livePath(guest));
        try (ReadableSnapshot read = driver.read(guest, snapshot)) {
            SnapshotContent.leastSizes(read, (file, leastSize) -> {
                if (which.test(file)) {
                    live.requireReadable(file);
                    if (Files.size(live.folder().resolve(file)) < leastSize) {
                        throw new Damage(live.folder().resolve(file) + " is shorter than in its newest snapshot");
                    }
                }
            });
        }
    }

    /** Those of the files that the snapshot holds. */
    public List<String> heldBy(String snapshot, List<String> files) throws IOException {
        return files.isEmpty()
                ? files
                : SnapshotContent.of(driver, guest, snapshot, files).files();
    }

    private static String fault(FolderCheck live, String file) throws IOException {
        return live.find(file)
                .map(found -> found.isRegularFile() ? " is empty" : " is not a file")
                .orElse(" is missing");
    }

    /** If the volume is empty now, that is meant to be so, whatever the snapshots up to that epoch hold. */
    public void acceptIfEmpty(long epoch) throws IOException {
        if (new FolderCheck(driver.livePath(guest)).isEmpty()
                && driver.newest(guest).isPresent()) {
            Durable.replace(note(), Long.toString(epoch).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private boolean isEmptyOnPurpose(Optional<StoredSnapshot> newest) throws IOException {
        try {
            return newest.isPresent()
                    && Long.parseLong(Files.readString(note()))
                            >= newest.get().snapshot().epoch();
        } catch (NoSuchFileException | NumberFormatException none) {
            return false;
        }
    }

    private Path note() {
        return driver.livePath(guest).resolveSibling("live.empty");
    }
}
