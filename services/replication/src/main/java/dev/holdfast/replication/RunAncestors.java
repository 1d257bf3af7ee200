package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Ancestor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the volume of each guest went back to when it was last started here: targets judge by it what they hold. It is noted in a
 * file, because retention soon deletes the snapshots that show it, and a run may outlast this process.
 */
public final class RunAncestors {

    private static final Pattern NOTE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,19})\n");

    private record Beginning(long epoch, Ancestor ancestor) {}

    private final VolumeDriver driver;
    private final Path folder;
    private final Function<String, Optional<GuestState>> known;

    /**
     * @param folder for one note of each volume; made if needed
     * @param known a guest as the log shows it by now; empty before that was read here
     */
    public RunAncestors(VolumeDriver driver, Path folder, Function<String, Optional<GuestState>> known) {
        this.driver = driver;
        this.folder = folder;
        this.known = known;
    }

    /** To be called before the first snapshot of the run. A start that is read again changes nothing. */
    void begins(StartGuest start) throws IOException {
        String volume = start.spec().storageName();
        if (noted(volume).filter(last -> last.epoch() >= start.epoch()).isEmpty()) {
            Ancestor ancestor = start.newVolume() ? Ancestor.ofNewVolume(start.epoch()) : newestBefore(volume, start.epoch());
            Files.createDirectories(folder);
            // A start must not wait for the disk, and a lost note only makes a target keep more.
            AtomicFile.replaceUnsynced(folder.resolve(volume), start.epoch() + " " + ancestor.epoch() + " " + ancestor.sequence() + "\n");
        }
    }

    /** What to tell that target. Without a note, only the snapshots that are still here count. */
    Ancestor of(String guest, String volume, long epoch, String target) throws IOException {
        GuestState state = known.apply(guest).orElseThrow(() -> new IOException("this node has not read the state of " + guest + " yet"));
        if (state.volumes().earlierOn().contains(target)) {
            return Ancestor.NONE;
        }
        Optional<Beginning> run = noted(volume).filter(last -> last.epoch() == epoch);
        return run.isPresent() ? run.get().ancestor() : newestBefore(volume, epoch);
    }

    private Ancestor newestBefore(String volume, long epoch) throws IOException {
        // With its mirror, it holds all that any snapshot of that run does.
        boolean isComplete = new MirrorStore(driver, volume).wasApplied(epoch);
        return Stream.concat(driver.snapshots(volume).stream(), driver.replicas(volume).stream())
                .map(StoredSnapshot::snapshot)
                .filter(each -> each.epoch() < epoch)
                .max(Snapshot.NEWEST_LAST)
                .map(newest -> new Ancestor(newest.epoch(), isComplete ? Long.MAX_VALUE : newest.sequence()))
                .orElse(Ancestor.NONE);
    }

    private Optional<Beginning> noted(String volume) throws IOException {
        Path file = folder.resolve(volume);
        Matcher note = NOTE.matcher(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
        return note.matches()
                ? Optional.of(new Beginning(
                        Long.parseLong(note.group(1)), new Ancestor(Long.parseLong(note.group(2)), Long.parseLong(note.group(3)))))
                : Optional.empty();
    }
}
