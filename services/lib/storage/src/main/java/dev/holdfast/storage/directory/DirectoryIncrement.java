package dev.holdfast.storage.directory;

import dev.holdfast.storage.image.ImageDelta;
import dev.holdfast.storage.image.Position;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.Increment;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** An increment read from the stored snapshot while it is sent. */
final class DirectoryIncrement implements Increment {

    private final GuestVolume volume;
    private final Stored stored;
    private final Optional<String> base;
    private final Path manifest;
    private final long manifestBytes;
    private final StoredSnapshot summary;
    private final MissingBlocks missing;
    private final List<ImageDelta> images;
    private final long imageBytes;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Both snapshots are in use by this increment, which releases them. */
    DirectoryIncrement(GuestVolume volume, Stored stored, Optional<Stored> base, Position from) throws IOException {
        this.volume = volume;
        this.stored = stored;
        this.base = base.map(found -> found.manifest().snapshot().id());
        this.manifest = stored.folder().resolve(Stored.MANIFEST);
        try {
            this.manifestBytes = Files.size(manifest);
            this.summary = stored.manifest().summary();
            this.missing = new MissingBlocks(base.map(Reference::of).orElse(Reference.NOTHING), stored.manifest());
            this.images = from.rest(ImageDelta.of(volume.images, base, stored.manifest()));
            this.imageBytes = ImageDelta.size(images).streamBytes();
        } catch (IOException | UncheckedIOException unreadable) {
            close();
            throw unreadable;
        }
    }

    @Override
    public StoredSnapshot snapshot() {
        return summary;
    }

    @Override
    public Optional<String> base() {
        return base;
    }

    @Override
    public OptionalLong length() {
        return OptionalLong.of(IncrementFormat.headBytes(base, manifestBytes) + missing.bytes() + imageBytes);
    }

    @Override
    public void writeTo(OutputStream stream) throws IOException {
        BufferedOutputStream buffered = new BufferedOutputStream(stream, Blocks.BLOCK);
        try (InputStream bytes = Files.newInputStream(manifest)) {
            IncrementFormat.writeHead(buffered, base, manifestBytes, bytes);
            IncrementFormat.writeBlocks(buffered, stored.tree(), missing);
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        for (ImageDelta image : images) {
            image.writeTo(buffered);
        }
        buffered.flush();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            base.ifPresent(volume::release);
            volume.release(stored.manifest().snapshot().id());
        }
    }
}
