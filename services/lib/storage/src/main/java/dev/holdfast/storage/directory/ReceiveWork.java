package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.directory.IncrementFormat.Head;
import dev.holdfast.storage.image.ImageDelta;
import dev.holdfast.storage.image.Position;
import dev.holdfast.storage.manifest.BlockSource;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.PartTree;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReceiveOutcome;
import dev.holdfast.storage.volume.ReceiveOutcome.Failed;
import dev.holdfast.storage.volume.ReceiveOutcome.Reason;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StreamFailed;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Receives one increment into a directory of its own, which becomes a replica by its last step. */
final class ReceiveWork {

    private final VolumeLayout layout;
    private final GuestVolume volume;
    private final InputStream stream;
    private final Steps steps;
    private final Path work;

    ReceiveWork(GuestVolume volume, InputStream stream, Steps steps) {
        this.layout = volume.layout;
        this.volume = volume;
        this.stream = stream;
        this.steps = steps;
        this.work = layout.partial("receive");
    }

    ReceiveOutcome receive(long greatestEpoch) {
        ReceiveOutcome outcome = tryReceive(greatestEpoch);
        // A node that stops interrupts the receive, which may look like an error of the disk.
        boolean mayGoOn = outcome instanceof Failed failed && (failed.reason() == Reason.CUT || failed.reason() == Reason.IO);
        try {
            if (mayGoOn) {
                volume.cut.noteFailure();
            } else {
                volume.cut.discard();
            }
        } catch (IOException e) {
            // The next receive tries again, and fails with the reason if it cannot.
        }
        return outcome;
    }

    private ReceiveOutcome tryReceive(long greatestEpoch) {
        try {
            FileTree.delete(work);
            steps.reached(Steps.Step.RECEIVE_STARTED);
            return Spill.within(layout.folder().getParent(), () -> receive(IncrementFormat.readHead(stream), greatestEpoch));
        } catch (StreamFailed e) {
            return new Failed(Reason.CUT, Failure.describe(e));
        } catch (InvalidManifest | WrongContent e) {
            return new Failed(Reason.INVALID, Failure.describe(e));
        } catch (IOException e) {
            boolean isFull = Failure.isNoSpace(e, layout.folder());
            // A new replica with a damaged block is worth more than none.
            volume.needsWholeCopy &= !isFull;
            return new Failed(isFull ? Reason.NO_SPACE : Reason.IO, Failure.describe(e));
        } finally {
            deleteWork();
        }
    }

    private ReceiveOutcome receive(Head head, long greatestEpoch) throws IOException {
        Manifest manifest = head.manifest();
        if (!manifest.guest().equals(layout.guest())) {
            return new Failed(Reason.INVALID, "the stream is of guest '" + manifest.guest() + "'");
        }
        if (manifest.snapshot().epoch() > greatestEpoch) {
            return Failed.ofLaterEpoch(manifest.snapshot().epoch(), greatestEpoch);
        }
        Optional<Stored> present = volume.store.find(manifest.snapshot().id());
        if (present.isPresent()) {
            return new ReceiveOutcome.Stored(present.get().manifest().summary(), 0);
        }
        if (head.base().isEmpty()) {
            return receive(manifest, Optional.empty());
        }
        String base = head.base().get();
        Optional<Stored> stored = volume.use(base);
        if (stored.isEmpty()) {
            return new Failed(Reason.NO_BASE, "snapshot " + base + " is not here");
        }
        try {
            return receive(manifest, stored);
        } finally {
            volume.release(base);
        }
    }

    private ReceiveOutcome receive(Manifest manifest, Optional<Stored> stored) throws IOException {
        Reference base = stored.map(Reference::of).orElse(Reference.NOTHING);
        long bytes = new MissingBlocks(base, manifest).bytes();
        Durable.createDirectory(layout.partial());
        Durable.createDirectory(work);
        Failure.requireRoom(work, bytes);
        steps.reached(Steps.Step.MANIFEST_READ);
        BlockSource blocks = (file, block, into) ->
                IncrementFormat.readBlock(stream, Blocks.length(file.size(), block), into);
        TreeBuilder builder = new TreeBuilder(new PartTree(work.resolve("tree")), base, blocks, steps, new PendingSync(work));
        builder.build(manifest.entries());
        String baseId = stored.map(found -> found.manifest().snapshot().id()).orElse(CutReceive.NO_BASE);
        // Before the lock, whose sweep then frees the pages of another increment.
        volume.cut.positionOf(manifest.snapshot().id(), baseId);
        try (Closeable _ = manifest.images().isEmpty() ? null : volume.images.lock()) {
            List<ImageDelta> images =
                    volume.cut.positionOf(manifest.snapshot().id(), baseId).rest(ImageDelta.of(volume.images, stored, manifest));
            for (int each = 0; each < images.size(); each++) {
                int image = each;
                bytes += images.get(image).receive(
                        stream, steps, (pages, dataBytes) -> volume.cut.advance(manifest, baseId, new Position(image, pages, dataBytes)));
            }
            IncrementFormat.expectEnd(stream);
            builder.sync();
            Stored.complete(work, layout.replicas(), manifest, steps);
        }
        volume.needsWholeCopy &= stored.isPresent();
        return new ReceiveOutcome.Stored(manifest.summary(), bytes);
    }

    private void deleteWork() {
        try {
            FileTree.delete(work);
        } catch (IOException e) {
            // The next receive deletes it first, and fails with the reason if it cannot.
        }
    }
}
