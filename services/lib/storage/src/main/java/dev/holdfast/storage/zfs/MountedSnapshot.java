package dev.holdfast.storage.zfs;

import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.zfs.GuestState.Snap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A snapshot that is read through a clone. Closing it takes no lock of the guest, so a reader that hangs holds up nothing. */
final class MountedSnapshot implements ReadableSnapshot {

    private static final Logger LOG = LoggerFactory.getLogger(MountedSnapshot.class);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final int MOST_LOOKS = 300;

    private final Readers readers;
    private final GuestDatasets datasets;
    private final String name;
    private final List<Snap> tree;
    private final Map<String, Path> devices;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean takenAway;

    /** @param tree the snapshot and those of its children, which are held until this is closed */
    MountedSnapshot(Readers readers, GuestDatasets datasets, String name, List<Snap> tree, Map<String, Path> devices) {
        this.readers = readers;
        this.datasets = datasets;
        this.name = name;
        this.tree = tree;
        this.devices = Map.copyOf(devices);
    }

    /** Waits for udev, which makes the names of block devices a moment after ZFS has made the devices. */
    MountedSnapshot withDevices() throws IOException {
        for (Path device : devices.values()) {
            for (int looks = 0; !Files.exists(device); looks++) {
                if (looks == MOST_LOOKS) {
                    throw closedAfter(new NoSuchFileException(
                            device.toString(), null, "the block device did not appear; does udev run?"));
                }
                LockSupport.parkNanos(LOOK.toNanos());
            }
        }
        return this;
    }

    IOException closedAfter(IOException failure) {
        try {
            close();
        } catch (IOException too) {
            failure.addSuppressed(too);
        }
        return failure;
    }

    /** Unmounts it under its reader, for something that matters more. */
    void takeAway() {
        takenAway = true;
        try {
            readers.detach(name);
        } catch (IOException failed) {
            LOG.warn("cannot unmount what the backup of {} reads: {}", datasets.guest, failed.getMessage());
        }
    }

    @Override
    public StoredSnapshot snapshot() {
        return tree.getFirst().stored();
    }

    @Override
    public Layout layout() {
        return Layout.FILES;
    }

    @Override
    public Path folder() {
        return readers.files(name);
    }

    @Override
    public Map<String, Path> devices() {
        return devices;
    }

    @Override
    public void requireIntact() throws IOException {
        if (takenAway) {
            throw new IOException("it was unmounted for a failover or a full copy");
        }
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            try {
                readers.destroy(name);
            } finally {
                datasets.beingRead.remove(this);
                datasets.holds.endSending(tree);
            }
        }
    }
}
