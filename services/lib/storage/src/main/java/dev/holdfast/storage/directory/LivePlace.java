package dev.holdfast.storage.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.image.Standby;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one live volume of a guest: made, replaced, put aside. Always by renames of whole directories. */
final class LivePlace {

    private static final Logger LOG = LoggerFactory.getLogger(LivePlace.class);

    private final GuestVolume volume;
    private final VolumeLayout layout;
    private final SnapshotStore store;
    private final Steps steps;

    LivePlace(GuestVolume volume, Steps steps) {
        this.volume = volume;
        this.layout = volume.layout;
        this.store = volume.store;
        this.steps = steps;
    }

    void create() throws IOException {
        Durable.createOpenDirectory(layout.folder());
        if (!Files.isDirectory(layout.live())) {
            Files.deleteIfExists(layout.origin());
            Durable.createOpenDirectory(layout.live());
        }
    }

    /** Brings the standby images to that snapshot. */
    void standBy(String snapshot) throws IOException {
        try (ReadableSnapshot _ = volume.read(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot))) {
            List<Image> images = volume.imagesOf(snapshot);
            Standby.keepOnly(layout, images);
            for (Image image : images) {
                new Standby(layout, volume.images, image).update(steps);
            }
            volume.standby = images.isEmpty() ? "" : snapshot;
        }
    }

    /** Makes a clone beside live. It is complete when it has its own name. */
    void prepare(String snapshot) throws IOException {
        if (Files.isDirectory(layout.prepared().resolve(snapshot))) {
            return;
        }
        Stored stored = store.find(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot));
        FileTree.delete(layout.prepared());
        Path working = layout.partial("clone");
        FileTree.delete(working);
        Durable.createDirectory(layout.partial());
        String problems;
        try {
            standBy(snapshot);
            problems = Clone.make(image -> new Standby(layout, volume.images, image), stored, working);
        } catch (IOException | UncheckedIOException failed) {
            // The guest may go on with its live volume, and needs the room.
            if (Files.isDirectory(layout.live())) {
                volume.standby = "";
                FileTree.delete(layout.standby());
                FileTree.delete(working);
            }
            throw failed;
        }
        volume.standby = "";
        if (problems != null) {
            LOG.warn("{} was made from {} without {}", layout.live(), snapshot, problems);
        }
        steps.reached(Steps.Step.CLONE_SYNCED);
        Durable.rename(working, Durable.createDirectory(layout.prepared()).resolve(snapshot));
    }

    void promote(LiveOrigin origin) throws IOException {
        if (origin().equals(Optional.of(origin))) {
            return;
        }
        if (Files.exists(layout.live(), NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(layout.live().toString(), null, "another live volume is in place");
        }
        prepare(origin.snapshot());
        forgetChanges();
        Path clone = layout.prepared().resolve(origin.snapshot());
        Durable.replace(layout.origin(), origin.encode(identity(clone)).getBytes(StandardCharsets.UTF_8));
        steps.reached(Steps.Step.ORIGIN_FILED);
        Durable.rename(clone, layout.live());
        steps.reached(Steps.Step.LIVE_RENAMED);
        ChangeNotes notes = new ChangeNotes(layout);
        for (Image image : volume.imagesOf(origin.snapshot())) {
            notes.writeEqual(notes.describe(image.path()), store.place(origin.snapshot()).flatMap(store::summary).orElseThrow().snapshot());
        }
    }

    void renewOrigin(LiveOrigin origin) throws IOException {
        Durable.replace(layout.origin(), origin.encode(identity(layout.live())).getBytes(StandardCharsets.UTF_8));
    }

    /** The filed origin, if it speaks of the directory that is live now. */
    Optional<LiveOrigin> origin() throws IOException {
        try {
            String text = Files.readString(layout.origin());
            boolean ofThisLive =
                    Files.isDirectory(layout.live()) && LiveOrigin.directoryIn(text).equals(identity(layout.live()));
            return ofThisLive ? Optional.of(LiveOrigin.decode(text)) : Optional.empty();
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IllegalArgumentException damaged) {
            throw new IOException(layout.origin() + ": " + damaged.getMessage(), damaged);
        }
    }

    Divergence divergence(String snapshot) throws IOException {
        return divergence(snapshot, Set.of());
    }

    private Divergence divergence(String snapshot, Set<String> mirrored) throws IOException {
        Optional<Stored> stored = volume.use(snapshot);
        if (stored.isEmpty()) {
            return new Divergence(Optional.empty(), AsideShelf.bytes(layout.live()), false);
        }
        try {
            return new LiveAgainstSnapshot(layout, volume.images, stored.get(), mirrored).compare(LiveTree.read(layout.live(), PauseLimit.none()));
        } catch (InvalidManifest tooLargeToCompare) {
            return new Divergence(Optional.of(stored.get().manifest().snapshot().takenAt()), AsideShelf.bytes(layout.live()), false);
        } finally {
            volume.release(snapshot);
        }
    }

    Aside setAside(String name, Divergence divergence) throws IOException {
        if (!Files.isDirectory(layout.live(), NOFOLLOW_LINKS)) {
            throw new NoSuchFileException(layout.live().toString(), null, "there is no live volume");
        }
        forgetChanges();
        Aside aside = new AsideShelf(layout).add(name, divergence);
        steps.reached(Steps.Step.LIVE_ASIDE);
        return aside;
    }

    boolean dropHeldBy(String snapshot) throws IOException {
        if (!divergence(snapshot).same()) {
            return false;
        }
        drop(snapshot, volume.imagesOf(snapshot).stream().collect(Collectors.toMap(image -> image, _ -> new BitSet())));
        return true;
    }

    /** Deletes live if the snapshot holds all of it but these files and folders, which are not read. */
    boolean dropMirrored(String snapshot, Set<String> mirrored) throws IOException {
        if (!divergence(snapshot, mirrored).same()) {
            return false;
        }
        discard();
        return true;
    }

    /** Disks whose changes since a snapshot are noted are kept as its standby images. */
    void discard() throws IOException {
        if (!Files.isDirectory(layout.live(), NOFOLLOW_LINKS)) {
            return;
        }
        for (StoredSnapshot stored : store.all().reversed()) {
            Map<Image, BitSet> noted = new HashMap<>();
            for (Image image : volume.imagesOf(stored.id())) {
                if (layout.live().resolve(image.path()).toFile().length() == image.size()) {
                    Optional.ofNullable(new ChangeNotes(layout).read(image.path()).get(ImageWork.markOf(stored.snapshot())))
                            .ifPresent(changed -> noted.put(image, changed));
                }
            }
            if (!noted.isEmpty()) {
                drop(stored.id(), noted);
                return;
            }
        }
        drop("", Map.of());
    }

    private void drop(String snapshot, Map<Image, BitSet> changed) throws IOException {
        Durable.createDirectory(layout.partial());
        Path trash = layout.partial("dropped-live");
        FileTree.delete(trash);
        forgetChanges();
        Durable.rename(layout.live(), trash);
        steps.reached(Steps.Step.LIVE_DROPPED);
        try (ReadableSnapshot held = changed.isEmpty() ? null : volume.read(snapshot).orElse(null)) {
            for (Image image : held == null ? Set.<Image>of() : changed.keySet()) {
                // Another name of the file, outside the volume, would change with it.
                boolean hasOneName = Files.getAttribute(trash.resolve(image.path()), "unix:nlink").equals(1);
                // The next replica makes the standby from the store instead, and checks each block of it.
                if (hasOneName && !volume.images.rotten().exist()) {
                    new Standby(layout, volume.images, image).adopt(trash.resolve(image.path()), changed.get(image));
                    volume.standby = snapshot;
                }
            }
        }
        FileTree.delete(trash);
    }

    private void forgetChanges() throws IOException {
        volume.endTracking();
        FileTree.delete(layout.changes());
    }

    /** A rename within one file system keeps the inode, and two directories that exist never share one. */
    private static String identity(Path directory) throws IOException {
        return Files.getAttribute(directory, "unix:ino", NOFOLLOW_LINKS).toString();
    }
}
