package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.image.Position;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.volume.Resumable;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the pages of disks that a receive has stored, so that it can go on after a cut or a restart. The folder {@code resume/ID} holds the
 * manifest, and a file {@code position} that names only pages which are durable. They are no replica until the rest has come.
 *
 * <p>A stream from the start fits on these pages too, so a sender may ignore the offer.
 */
@NullMarked
final class CutReceive {
    static final String NO_BASE = "-";
    static final Duration KEPT_FOR = Duration.ofDays(7);
    static final int MOST_FAILURES_IN_PLACE = 10;
    private static final String POSITION = "position";

    private final GuestVolume volume;
    private boolean isLoaded;
    private int failuresInPlace;
    private @Nullable State state;

    /** @param newest the newest snapshot here when the receive began. With another one, the offer is out of date */
    private record State(String snapshot, String base, String newest, List<Image> images, Position position) {}

    CutReceive(GuestVolume volume) {
        this.volume = volume;
    }

    /** What the store must not sweep. */
    synchronized List<Image> arrived() {
        return state().map(known -> known.position().arrived(known.images())).orElse(List.of());
    }

    Optional<Resumable> offer() throws IOException {
        State known = state().orElse(null);
        if (known == null) {
            return Optional.empty();
        }
        boolean hasBase = known.base().equals(NO_BASE) || isSound(known.base());
        // Release 0.4 sweeps these pages.
        if (!hasBase || !known.newest().equals(newest()) || !arrived().stream().allMatch(volume.images::hasIndexes)) {
            discard();
            return Optional.empty();
        }
        Position position = known.position();
        return Optional.of(
                new Resumable(known.snapshot(), known.base() + " " + position.image() + " " + position.pages()));
    }

    /** Where a receive of that increment goes on. The pages of any other are given up. */
    Position positionOf(String snapshot, String base) throws IOException {
        Optional<State> same = offer().flatMap(_ -> state())
                .filter(known ->
                        known.snapshot().equals(snapshot) && known.base().equals(base));
        if (same.isEmpty()) {
            discard();
        }
        return same.map(State::position).orElse(Position.START);
    }

    /** Under the lock of the image store. */
    void advance(Manifest manifest, String base, Position position) throws IOException {
        String newest = newest();
        String id = manifest.snapshot().id();
        synchronized (this) {
            if (state().isEmpty()) {
                Path work = volume.layout.partial("resume");
                FileTree.delete(work);
                FileTree.delete(volume.layout.resume());
                Stored.complete(Durable.createDirectory(work), volume.layout.resume(), manifest, Steps.NONE);
                state = new State(id, base, newest, manifest.images(), Position.START);
            }
            State before = state().orElseThrow();
            if (position.isAfter(before.position())) {
                String line = "%s %s %d %d %d"
                        .formatted(base, before.newest(), position.image(), position.pages(), position.dataBytes());
                Durable.replace(
                        volume.layout.resume().resolve(id).resolve(POSITION), line.getBytes(StandardCharsets.US_ASCII));
                state = new State(id, base, before.newest(), before.images(), position);
                failuresInPlace = 0;
            }
        }
    }

    /** Gives the pages up if receives keep failing at the same place. A newer snapshot may do better. */
    synchronized void noteFailure() throws IOException {
        if (++failuresInPlace >= MOST_FAILURES_IN_PLACE) {
            discard();
        }
    }

    /** Frees the pages now, unless a receive is under way. */
    void free() throws IOException {
        if (Files.exists(volume.layout.resume()) && volume.receiveLock.tryLock()) {
            try {
                discard();
                volume.images.tidy();
            } finally {
                volume.receiveLock.unlock();
            }
        }
    }

    /** The sender has let go of that snapshot by then. */
    void freeIfExpired() throws IOException {
        State known = state().orElse(null);
        if (known != null
                && hasExpired(volume.layout.resume().resolve(known.snapshot()).resolve(POSITION))) {
            free();
        }
    }

    /** Whether no transfer has written that file for a week. */
    static boolean hasExpired(Path file) {
        return Instant.ofEpochMilli(file.toFile().lastModified()).plus(KEPT_FOR).isBefore(Instant.now());
    }

    /** The next sweep frees the pages that no snapshot names. */
    synchronized void discard() throws IOException {
        if (Files.exists(volume.layout.resume())) {
            List<Image> pages = arrived();
            FileTree.delete(volume.layout.resume());
            // The position must not return after a power cut, when its slots hold other blocks.
            Durable.sync(volume.layout.folder());
            pages.forEach(volume.images::release);
        }
        state = null;
        failuresInPlace = 0;
    }

    /** A damaged base is healed by a whole copy, which an offer would keep away. */
    private boolean isSound(String base) throws IOException {
        return volume.store.exists(base) && !volume.needsWholeCopy && !volume.isSuspect(base);
    }

    private String newest() throws IOException {
        return volume.store.newest().map(StoredSnapshot::id).orElse(NO_BASE);
    }

    private synchronized Optional<State> state() {
        if (!isLoaded) {
            isLoaded = true;
            state = Files.exists(volume.layout.resume()) ? load() : null;
        }
        return Optional.ofNullable(state);
    }

    private @Nullable State load() {
        try {
            Path folder = FileTree.children(volume.layout.resume()).getFirst();
            String[] words = Files.readString(folder.resolve(POSITION)).split(" ", -1);
            Position position = new Position(
                    Integer.parseInt(words[2]), Integer.parseInt(words[3]), Long.parseUnsignedLong(words[4]));
            List<Image> images = Spill.within(
                    Objects.requireNonNull(volume.layout.folder().getParent()),
                    () -> Stored.open(folder).images());
            boolean isValid = position.image() >= 0 && position.dataBytes() >= 0;
            return isValid ? new State(folder.getFileName().toString(), words[0], words[1], images, position) : null;
        } catch (IOException | NoSuchElementException | NumberFormatException | IndexOutOfBoundsException _) {
            // The transfer begins again.
            return null;
        }
    }
}
