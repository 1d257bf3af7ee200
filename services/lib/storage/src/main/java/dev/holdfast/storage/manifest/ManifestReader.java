package dev.holdfast.storage.manifest;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.spill.PagedFile;
import dev.holdfast.storage.spill.SpillList;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Checks the bytes of a manifest, and makes its entries available without holding a large list in memory. */
@NullMarked
public final class ManifestReader {
    private final PagedFile bytes;

    private ManifestReader(PagedFile bytes) {
        this.bytes = bytes;
    }

    /**
     * Reads one that another node sends. A large one is usable until the present {@link Spill} is closed.
     *
     * @throws InvalidManifest if the checksum, the form, a path or the derived id is wrong, or it needs too much memory
     */
    public static Manifest received(PagedFile bytes) throws IOException {
        return new ManifestReader(bytes).read(true);
    }

    /** Reads one that this node has checked and stored. It needs no room on the disk. */
    static Manifest stored(Path file) throws IOException {
        return new ManifestReader(PagedFile.reading(file)).read(false);
    }

    private Manifest read(boolean isForeign) throws IOException {
        try {
            requireChecksum();
            if (isForeign) {
                requireMemory();
            }
            Manifest manifest = decode();
            if (isForeign || bytes.length() <= ManifestFormat.IN_MEMORY) {
                EntryRules.check(manifest.form(), manifest.entries());
            }
            requireId(manifest);
            return manifest;
        } catch (UncheckedIOException disk) {
            throw disk.getCause();
        } catch (EOFException | IllegalArgumentException | ArithmeticException wrong) {
            throw new InvalidManifest(
                    "manifest: " + Objects.requireNonNullElse(wrong.getMessage(), "it ends too early"));
        }
    }

    private void requireChecksum() throws IOException {
        DataInputStream in = new DataInputStream(bytes.input());
        MessageDigest digest = Blocks.sha256();
        byte[] buffer = new byte[Blocks.BLOCK];
        for (long left = bytes.length() - Blocks.HASH; left > 0; left -= buffer.length) {
            int length = (int) Math.min(left, buffer.length);
            in.readFully(buffer, 0, length);
            digest.update(buffer, 0, length);
        }
        if (!Arrays.equals(digest.digest(), in.readNBytes(Blocks.HASH))) {
            throw new InvalidManifest("manifest of " + bytes.length() + " bytes: its checksum does not match");
        }
    }

    private void requireMemory() throws IOException {
        DataInputStream in = new DataInputStream(bytes.input());
        Form form = ManifestFormat.head(in).form();
        HashBudget budget = new HashBudget();
        for (int left = ManifestFormat.count(in); left > 0; left--) {
            ManifestFormat.next(form, in, budget);
        }
    }

    private Manifest decode() throws IOException {
        PagedFile.Input input = bytes.input();
        DataInputStream in = new DataInputStream(input);
        Manifest head = ManifestFormat.head(in);
        int count = ManifestFormat.count(in);
        List<Entry> entries = SpillList.over(
                bytes, input.position(), bytes.length() - Blocks.HASH, count, new EntryCodec(head.form()));
        return new Manifest(
                head.guest(),
                head.snapshot(),
                head.form(),
                bytes.length() <= ManifestFormat.IN_MEMORY ? List.copyOf(entries) : entries);
    }

    private static void requireId(Manifest manifest) throws InvalidManifest {
        Snapshot snapshot = manifest.snapshot();
        String derived = SnapshotName.derive(
                manifest.guest(), snapshot.epoch(), snapshot.sequence(), manifest.form(), manifest.entries());
        if (!derived.equals(snapshot.id())) {
            throw new InvalidManifest("snapshot id " + snapshot.id() + ": its content gives " + derived);
        }
    }
}
