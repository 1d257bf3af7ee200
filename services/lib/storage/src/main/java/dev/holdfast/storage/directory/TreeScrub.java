package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.PartTree;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.scrub.ScrubProgress.Position;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the stored files of one snapshot, which the caller keeps from retention. A block is healed in place, and so in every
 * snapshot that links its part.
 */
final class TreeScrub {
    private static final Logger LOG = LoggerFactory.getLogger(TreeScrub.class);

    private final VolumeLayout layout;
    private final Path snapshot;
    private final List<Path> checked;
    private final Pace pace;
    private final ScrubProgress progress;
    /** Where to go on; null once it is reached. */
    private Position resumeAt;

    private boolean isSound = true;

    /** @param checked other snapshots: what this one shares with them is left out, and the rest may be healed from them */
    TreeScrub(VolumeLayout layout, Path snapshot, List<Path> checked, Pace pace, ScrubProgress progress) {
        this.layout = layout;
        this.snapshot = snapshot;
        this.checked = checked;
        this.pace = pace;
        this.progress = progress;
    }

    /** Goes on at that file and part; begins at the start if it has no such file. Returns whether no damage is left. */
    boolean check(Position from) throws IOException {
        ManifestFile manifest = ManifestFile.open(snapshot.resolve(Stored.MANIFEST));
        resumeAt = from.file().isEmpty() ? null : from;
        manifest.forEach(entry -> {
            if (entry instanceof RegularFile file
                    && (resumeAt == null || file.path().equals(from.file()))) {
                int first = resumeAt == null ? 0 : from.index();
                resumeAt = null;
                for (int part = file.nextPart(first); part >= 0; part = file.nextPart(part + 1)) {
                    progress.reached(new Position(from.stage(), from.snapshot(), file.path(), part));
                    check(file, part);
                }
            }
        });
        return resumeAt == null ? isSound : check(new Position(from.stage(), from.snapshot(), "", 0));
    }

    private void check(RegularFile file, int part) throws IOException {
        Path path = partOf(snapshot, file, part);
        for (Path other : checked) {
            if (isSameFile(path, partOf(other, file, part))) {
                pace.read(0);
                return;
            }
        }
        try (DirectFile stored = DirectFile.open(path, pace)) {
            int end = Math.min((part + 1) * Blocks.PER_PART, file.hashes().count());
            for (int block = part * Blocks.PER_PART; block < end; block++) {
                if (!file.hashes().isHole(block)
                        && read(stored, block % Blocks.PER_PART, file, block).isEmpty()) {
                    heal(file, block, path);
                }
            }
        }
    }

    private static boolean isSameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException eitherIsGone) {
            return false;
        }
    }

    private static Path partOf(Path snapshot, RegularFile file, int part) {
        return new PartTree(snapshot.resolve("tree")).part(file, part);
    }

    /** Empty unless the source has that block of the file at that place. */
    private static Optional<ByteBuffer> read(DirectFile source, int place, RegularFile file, int block)
            throws IOException {
        int length = Blocks.length(file.size(), block);
        return source.read(place)
                .filter(bytes -> bytes.limit() >= length)
                .map(bytes -> DirectFile.copyOf(bytes.limit(length)))
                .filter(bytes -> BlockHash.at(Blocks.sha256().digest(bytes.array()), 0)
                        .equals(file.hashes().at(block)));
    }

    private void heal(RegularFile file, int block, Path part) throws IOException {
        if (Files.notExists(snapshot)) {
            throw Failure.noSnapshot(snapshot.getFileName().toString());
        }
        String where =
                "stored file " + Names.readable(file.path()) + " is damaged near byte " + (long) block * Blocks.BLOCK;
        Optional<ByteBuffer> good = goodCopy(file, block);
        if (good.isPresent() && write(part, block % Blocks.PER_PART, good.get())) {
            try (DirectFile written = DirectFile.open(part, pace)) {
                if (read(written, block % Blocks.PER_PART, file, block).isPresent()) {
                    LOG.warn("{}: {}, and was healed", layout.guest(), where);
                    progress.healed();
                    return;
                }
            }
        }
        progress.damaged("its " + where);
        isSound = false;
    }

    private Optional<ByteBuffer> goodCopy(RegularFile file, int block) throws IOException {
        for (Path other : checked) {
            try (DirectFile source = DirectFile.open(partOf(other, file, block / Blocks.PER_PART), pace)) {
                Optional<ByteBuffer> good = read(source, block % Blocks.PER_PART, file, block);
                if (good.isPresent()) {
                    return good;
                }
            }
        }
        try (DirectFile live = DirectFile.openLive(layout.live(), file.path(), pace)) {
            return read(live, block, file, block);
        } catch (IOException theGuestsOwn) {
            return Optional.empty();
        }
    }

    private boolean write(Path part, int place, ByteBuffer bytes) {
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes, (long) place * Blocks.BLOCK + bytes.position());
            }
            Durable.syncAll(List.of(part, part.getParent()));
            return true;
        } catch (IOException failed) {
            LOG.warn("{}: a stored file was not healed: {}", layout.guest(), Failure.describe(failed));
            return false;
        }
    }
}
