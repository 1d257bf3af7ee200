package dev.holdfast.storage.directory;

import dev.holdfast.storage.image.ImageReader;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** A stored snapshot that is read where it lies. It does not keep the manifest, which may be large. */
final class HeldSnapshot implements ReadableSnapshot {

    private final GuestVolume volume;
    private final StoredSnapshot snapshot;
    private final Path folder;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param snapshot in use by this reader, which releases it */
    HeldSnapshot(GuestVolume volume, StoredSnapshot snapshot, Path folder) {
        this.volume = volume;
        this.snapshot = snapshot;
        this.folder = folder;
    }

    @Override
    public StoredSnapshot snapshot() {
        return snapshot;
    }

    @Override
    public Layout layout() {
        return Layout.PARTS;
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Map<String, Path> devices() {
        return Map.of();
    }

    @Override
    public List<ReadableSnapshot.Disk> images() throws IOException {
        return volume.imagesOf(snapshot.id()).stream()
                .map(image -> new ReadableSnapshot.Disk(
                        image.path(), image.size(), () -> new ImageReader(volume.images, image).stream()))
                .toList();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            volume.release(snapshot.id());
        }
    }
}
