package dev.holdfast.storage.promotion;

import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.host.file.Damage;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FolderCheck;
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
        List<String> lacking = new ArrayList<>();
        for (String file : files) {
            if (!SnapshotContent.hasData(live, file)) {
                lacking.add(file);
            }
        }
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
