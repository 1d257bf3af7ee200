package dev.holdfast.storage.manifest;

import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A manifest that is read one entry at a time, so that a million names take no memory. It may come from anywhere. */
public final class ManifestFile {

    /**
     * What a snapshot holds.
     *
     * @param names of every kind
     * @param files regular files
     * @param bytes their data, without holes
     * @param storedFiles the manifest and the parts
     * @param storedBytes the sizes of these
     */
    public record Counts(long names, long files, long bytes, long storedFiles, long storedBytes) {}

    /** What a name stands for. */
    public enum Kind {
        FILE,
        FOLDER,
        LINK,
        OTHER
    }

    /**
     * One name in the volume.
     *
     * @param path for people: a byte of a name that is not UTF-8 is written as {@code \xfc}
     * @param stored the bytes of the path below {@code tree} where a file's data lies; each character is one byte
     */
    public record Item(String path, Kind kind, long bytes, int mode, Instant modified, String stored) {}

    /** Takes one entry after the other. */
    public interface Visitor {
        void visit(Entry entry) throws IOException;
    }

    private final Path file;

    private ManifestFile(Path file) {
        this.file = file;
    }

    /** @throws SnapshotDamaged if its checksum is wrong */
    public static ManifestFile open(Path file) throws IOException {
        long size = Files.size(file);
        if (size < Blocks.HASH || size > ManifestFormat.MAX_BYTES) {
            throw new InvalidManifest("manifest of " + size + " bytes: no manifest has that size");
        }
        MessageDigest digest = Blocks.sha256();
        byte[] buffer = new byte[Blocks.BLOCK];
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            for (long left = size - Blocks.HASH; left > 0; left -= buffer.length) {
                int length = (int) Math.min(left, buffer.length);
                in.readFully(buffer, 0, length);
                digest.update(buffer, 0, length);
            }
            if (!Arrays.equals(digest.digest(), in.readNBytes(Blocks.HASH))) {
                throw new InvalidManifest("manifest of " + size + " bytes: its checksum does not match");
            }
        }
        return new ManifestFile(file);
    }

    /** Parents before children, the volume itself first. Each path is valid by itself; how they fit together is not checked. */
    public void forEach(Visitor visitor) throws IOException {
        forEach(visitor, ManifestFormat::hashes);
    }

    private void forEach(Visitor visitor, ManifestFormat.HashReader hashes) throws IOException {
        try (InputStream bytes = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new BufferedInputStream(bytes, Blocks.BLOCK))) {
            Form form = ManifestFormat.head(in).form();
            int count = ManifestFormat.count(in);
            for (int i = 0; i < count; i++) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException();
                }
                Entry entry = checked(ManifestFormat.next(form, in, hashes), i == 0);
                // A backup holds each image as a device, apart from the tree.
                if (!(entry instanceof Entry.Image)) {
                    visitor.visit(entry);
                }
            }
        } catch (EOFException | IllegalArgumentException | ArithmeticException wrong) {
            throw new InvalidManifest("manifest: " + wrong);
        }
    }

    private static Entry checked(Entry entry, boolean first) throws InvalidManifest {
        if (!first) {
            requireValid(entry.path());
        } else if (!(entry instanceof Directory) || !entry.path().isEmpty()) {
            throw new InvalidManifest("manifest: the first entry is not the volume itself");
        }
        if (entry instanceof HardLink link) {
            requireValid(link.file());
        }
        return entry;
    }

    private static void requireValid(String path) throws InvalidManifest {
        Optional<String> why = EntryRules.whyUnsuitable(Form.COMPLETE, path);
        if (why.isPresent()) {
            throw new InvalidManifest("path '" + Names.readable(path) + "': " + why.get());
        }
    }

    /** By what the manifest says, not by what lies beside it. */
    public Counts counts() throws IOException {
        Counter counter = new Counter();
        forEach(counter, counter);
        return new Counts(
                counter.names, counter.files, counter.bytes, counter.parts + 1, counter.partBytes + Files.size(file));
    }

    /** Keeps no hashes: those of a disk image of 100 GB take 50 MB. */
    private static final class Counter implements Visitor, ManifestFormat.HashReader {
        private long names;
        private long files;
        private long bytes;
        private long parts;
        private long partBytes;
        private int lastPart;

        @Override
        public void visit(Entry entry) {
            names++;
        }

        @Override
        public BlockHashes read(Form form, DataInputStream in, long size) throws IOException {
            files++;
            lastPart = -1;
            if (form == Form.PLAIN) {
                byte[] hash = new byte[Blocks.HASH];
                for (int block = 0; block < Blocks.count(size); block++) {
                    in.readFully(hash);
                    count(size, block, hash);
                }
            } else {
                BlockHashes.readData(in, Blocks.count(size), (hash, block) -> count(size, block, hash));
            }
            return BlockHashes.NONE;
        }

        private void count(long size, int block, byte[] hash) {
            if (BlockHashes.isHole(hash, 0)) {
                return;
            }
            bytes += Blocks.length(size, block);
            if (block / Blocks.PER_PART != lastPart) {
                lastPart = block / Blocks.PER_PART;
                parts++;
                partBytes += Blocks.partLength(size, lastPart);
            }
        }
    }

    /** The names whose {@link Item#path} is wanted, in the manifest's order. A hard link is shown as the file that it is. */
    public void list(Predicate<String> wanted, Consumer<Item> each) throws IOException {
        Map<String, Item> linked = new HashMap<>();
        forEach(entry -> {
            if (entry instanceof HardLink link && wanted.test(readable(link.path()))) {
                linked.put(link.file(), null);
            }
        });
        forEach(entry -> {
            if (entry instanceof RegularFile && linked.containsKey(entry.path())) {
                linked.put(entry.path(), item(entry, linked));
            }
            if (wanted.test(readable(entry.path()))) {
                each.accept(item(entry, linked));
            }
        });
    }

    private static Item item(Entry entry, Map<String, Item> linked) throws InvalidManifest {
        return switch (entry) {
            case Directory directory -> item(entry, Kind.FOLDER, 0, directory.attributes());
            case RegularFile regular -> item(entry, Kind.FILE, regular.size(), regular.attributes());
            case Entry.Image image -> item(entry, Kind.FILE, image.size(), image.attributes());
            case SymbolicLink link -> item(entry, Kind.LINK, 0, link.attributes());
            case Pipe pipe -> item(entry, Kind.OTHER, 0, pipe.attributes());
            case HardLink link -> {
                Item first = linked.get(link.file());
                if (first == null) {
                    throw new InvalidManifest("path '" + readable(link.path()) + "': it is a link to no file");
                }
                yield new Item(
                        readable(link.path()),
                        Kind.FILE,
                        first.bytes(),
                        first.mode(),
                        first.modified(),
                        first.stored());
            }
        };
    }

    private static Item item(Entry entry, Kind kind, long bytes, Attributes attributes) {
        return new Item(
                readable(entry.path()),
                kind,
                bytes,
                attributes.mode(),
                Instant.ofEpochSecond(0, attributes.mtime()),
                entry.path());
    }

    /** Name by name, so that a folder reads the same in the paths of all its files. */
    private static String readable(String path) {
        return path.chars().allMatch(each -> each < 0x80)
                ? path
                : Arrays.stream(path.split("/")).map(Names::readable).collect(Collectors.joining("/"));
    }
}
