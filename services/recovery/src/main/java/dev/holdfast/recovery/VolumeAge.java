package dev.holdfast.recovery;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.message.GuestReport.StartFailed;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.recovery.facts.NodeFacts;
import dev.holdfast.storage.promotion.LiveVolumeAge;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether the volume of a guest that is started where it ran last is still the newest: a disk that was restored from an
 * image, or rolled back, holds an older one. What was sent elsewhere meanwhile proves it.
 */
final class VolumeAge {

    private static final Duration LOOK = Duration.ofMillis(50);

    private final NodeFacts node;
    private final Duration patience;

    /** @param patience how long the log may take to show here what it says of a guest */
    VolumeAge(NodeFacts node, Duration patience) {
        this.node = node;
        this.patience = patience;
    }

    /** Why the guest must not start from the volume here; empty if it may. */
    Optional<String> refusal(StartGuest order) throws IOException, InterruptedException {
        String volume = order.spec().storageName();
        if (order.newVolume() || node.volumes().promoted(volume, order.epoch()).isPresent()) {
            return Optional.empty();
        }
        Optional<GuestState> known = awaitKnown(order);
        if (known.isEmpty()) {
            return Optional.of("this node has not read the state of its replicas yet");
        }
        Optional<Snapshot> copy = LiveVolumeAge.newestCopy(known.get(), node.node());
        return copy.isPresent() && node.volumes().wentBack(volume, copy.get())
                ? Optional.of(StartFailed.OLDER_VOLUME + "the disk of " + node.node() + " went back, and the copy of "
                        + copy.get() + " elsewhere is newer than the volume here")
                : Optional.empty();
    }

    /** The order stands on the log together with the state in which it was given. */
    private Optional<GuestState> awaitKnown(StartGuest order) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        Optional<GuestState> known = known(order);
        while (known.isEmpty() && System.nanoTime() < deadline) {
            Thread.sleep(LOOK);
            known = known(order);
        }
        return known;
    }

    private Optional<GuestState> known(StartGuest order) {
        return node.known().apply(order.guest()).filter(guest ->
                guest.runners().stream().anyMatch(runner -> runner.epoch() >= order.epoch()));
    }
}
