package dev.holdfast.storage.directory;

import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.Scrub;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;

/** The two passes over one directory volume: that of what is stored, and that of the live disks. */
final class VolumeScrub implements Scrub {
    private final VolumeDriver driver;
    private final GuestVolume volume;
    private final ScrubProgress stored;
    private final ScrubProgress live;
    /** Null unless it waits for a snapshot. */
    private LivePass livePass;

    private boolean wasAsked;

    VolumeScrub(VolumeDriver driver, GuestVolume volume) {
        this.driver = driver;
        this.volume = volume;
        this.stored = ScrubProgress.load(volume.layout.scrub().resolve("stored"));
        this.live = ScrubProgress.load(volume.layout.scrub().resolve("live"));
    }

    @Override
    public synchronized void run(Order order) throws IOException {
        boolean isStored = !storedIdentity().isEmpty();
        boolean hasDisks = isStored && order.isOwner() && Files.exists(volume.layout.images());
        stored.forgetUnlessOf(storedIdentity());
        String disks = hasDisks ? liveIdentity() : "";
        if (live.forgetUnlessOf(disks)) {
            endLivePass();
            // They keep a former owner from making a standby of its disks.
            if (hasDisks) {
                volume.images.rotten().clear();
            }
        }
        boolean isAsked = isStored && Files.deleteIfExists(volume.layout.scrubRequest());
        wasAsked |= isAsked;
        if (!isStored || order.onlyIfAsked() && !wasAsked) {
            return;
        }
        if (Files.notExists(volume.layout.scrub())) {
            Files.createDirectory(
                    volume.layout.scrub(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (isAsked) {
            endLivePass();
            live.begin(order.clock().instant());
            stored.begin(order.clock().instant());
        }
        checkStored(order);
        if (!disks.isEmpty()) {
            checkLive(order);
        }
    }

    private String storedIdentity() {
        return Files.exists(volume.layout.snapshots()) || Files.exists(volume.layout.replicas()) ? "snapshots" : "";
    }

    /** It changes when the live volume is replaced; empty if there is none. An inode alone may come again. */
    private String liveIdentity() throws IOException {
        String guest = volume.layout.guest();
        return driver.hasLive(guest)
                ? Files.getAttribute(volume.layout.live(), "unix:ino") + "/"
                        + driver.origin(guest).map(LiveOrigin::epoch).orElse(0L)
                : "";
    }

    private static boolean beginIfDue(ScrubProgress progress, Instant now) {
        if (!progress.isUnderWay() && progress.isDue(now)) {
            progress.begin(now);
        }
        return progress.isUnderWay();
    }

    private void checkStored(Order order) throws IOException {
        if (beginIfDue(stored, order.clock().instant())) {
            try {
                new StoredPass(driver, volume, order, stored).run();
                stored.end(order.clock().instant());
            } finally {
                stored.save();
            }
        }
    }

    private void checkLive(Order order) throws IOException {
        if (!beginIfDue(live, order.clock().instant())) {
            return;
        }
        livePass = livePass != null ? livePass : LivePass.resume(volume, live).orElse(null);
        ScrubProgress.Position before = live.position();
        try {
            if (livePass != null && livePass.run(order.pace())) {
                endLivePass();
                live.end(order.clock().instant());
            }
        } finally {
            if (!live.isUnderWay() || !live.position().equals(before)) {
                live.save();
            }
        }
    }

    private void endLivePass() {
        if (livePass != null) {
            livePass.close();
            livePass = null;
        }
    }

    @Override
    public Instant lastEnded() {
        return stored.lastEnded();
    }

    @Override
    public CopyCheck result(String node, boolean ofLiveDisks) throws IOException {
        return ofLiveDisks ? live.result(node, true, liveIdentity()) : stored.result(node, false, storedIdentity());
    }
}
