package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.volume.Ancestor;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the volume of each guest that runs here went back to when it was started: targets judge by it what they hold. */
final class RunAncestors {

    private record Beginning(long epoch, Ancestor ancestor) {}

    private final VolumeDriver driver;
    private final Map<String, Beginning> byVolume = new ConcurrentHashMap<>();

    RunAncestors(VolumeDriver driver) {
        this.driver = driver;
    }

    /** To be called before the first snapshot of the run: older ones may go with it, and then nothing can be said any more. */
    void begins(StartGuest start) throws IOException {
        String volume = start.spec().storageName();
        byVolume.remove(volume);
        if (start.newVolume()) {
            byVolume.put(volume, new Beginning(start.epoch(), Ancestor.ofNewVolume(start.epoch())));
            return;
        }
        // With its mirror, it holds all that any snapshot of that run does.
        boolean isComplete = new MirrorStore(driver, volume).wasApplied(start.epoch());
        Stream.concat(driver.snapshots(volume).stream(), driver.replicas(volume).stream())
                .map(StoredSnapshot::snapshot)
                .max(Snapshot.NEWEST_LAST)
                .filter(newest -> newest.epoch() < start.epoch())
                .ifPresent(newest -> byVolume.put(volume, new Beginning(
                        start.epoch(), new Ancestor(newest.epoch(), isComplete ? Long.MAX_VALUE : newest.sequence()))));
    }

    /** Empty if it is not known, as in a process that did not see the start under that epoch. */
    Optional<Ancestor> of(String volume, long epoch) {
        return Optional.ofNullable(byVolume.get(volume))
                .filter(beginning -> beginning.epoch() == epoch)
                .map(Beginning::ancestor);
    }
}
