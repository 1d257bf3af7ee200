package dev.holdfast.storage.manifest;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A manifest as bytes: magic, identity, entries, SHA-256 of all before it. Reading trusts nothing: it comes from
 * another node as well as from the disk.
 */
public final class ManifestFormat {

    public static final int MAX_BYTES = 256 * 1024 * 1024;
    /** A million names and the volume itself. */
    public static final int MAX_ENTRIES = 1_000_001;
    /** Of all extended attributes of one file. XFS has no limit of its own. */
    public static final int MAX_EXTENDED = 1024 * 1024;
    /** A larger manifest is read from its file again whenever an entry is needed. */
    static final int IN_MEMORY = 256 * 1024;
    public static final int MODE = 07777;
    private static final int PLAIN_MODE = 0777;
    private static final int MAX_TEXT = 4096;
    /** What Linux allows for one extended attribute. */
    private static final int MAX_VALUE = 64 * 1024;

    private ManifestFormat() {}

    /** All in memory; {@link #write} needs none. */
    public static byte[] encode(Manifest manifest) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(manifest, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws InvalidManifest if no node would read one of that size */
    static void write(Manifest manifest, OutputStream to) throws IOException {
        MessageDigest digest = Blocks.sha256();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(to, digest), Blocks.BLOCK));
        Snapshot snapshot = manifest.snapshot();
        out.writeLong(manifest.form().magic());
        text(out, manifest.guest());
        text(out, snapshot.id());
        out.writeLong(snapshot.epoch());
        out.writeLong(snapshot.sequence());
        out.writeLong(snapshot.takenAt().toNanos());
        text(out, snapshot.owner());
        out.writeLong(snapshot.ownerIncarnation().boot());
        out.writeLong(snapshot.ownerIncarnation().k());
        encodeEntries(manifest.form(), manifest.entries(), out);
        out.flush();
        if (out.size() > MAX_BYTES - Blocks.HASH) {
            throw tooLarge();
        }
        to.write(digest.digest());
    }

    public static InvalidManifest tooLarge() {
        return new InvalidManifest("the volume's names, attributes and checksums take more than " + (MAX_BYTES >> 20)
                + " MiB, which is the limit for a plain folder: keep its volumes on ZFS");
    }

    static void encodeEntries(Form form, List<Entry> entries, DataOutputStream out) throws IOException {
        out.writeInt(entries.size());
        for (Entry entry : entries) {
            encode(form, out, entry);
        }
    }

    static void encode(Form form, DataOutputStream out, Entry entry) throws IOException {
        if (form == Form.PLAIN) {
            encodePlain(out, entry);
        } else {
            encode(out, entry);
        }
    }

    private static void encodePlain(DataOutputStream out, Entry entry) throws IOException {
        switch (entry) {
            case Directory directory -> {
                out.writeByte('d');
                text(out, directory.path());
                out.writeShort(directory.attributes().mode() & PLAIN_MODE);
                out.writeLong(directory.attributes().mtime());
            }
            case RegularFile file -> {
                out.writeByte('f');
                text(out, file.path());
                out.writeShort(file.attributes().mode() & PLAIN_MODE);
                out.writeLong(file.attributes().mtime());
                out.writeLong(file.size());
                file.hashes().writeAll(out);
            }
            case SymbolicLink link -> {
                out.writeByte('l');
                text(out, link.path());
                text(out, link.target());
            }
            case Entry.Image image -> throw new IllegalArgumentException(image + " has no plain form");
            case Pipe pipe -> throw new IllegalArgumentException(pipe + " has no plain form");
            case HardLink link -> throw new IllegalArgumentException(link + " has no plain form");
        }
    }

    private static void encode(DataOutputStream out, Entry entry) throws IOException {
        switch (entry) {
            case Directory directory -> {
                out.writeByte('d');
                text(out, directory.path());
                attributes(out, directory.attributes());
            }
            case RegularFile file -> {
                out.writeByte('f');
                text(out, file.path());
                attributes(out, file.attributes());
                out.writeLong(file.size());
                file.hashes().writeData(out);
            }
            case SymbolicLink link -> {
                out.writeByte('l');
                text(out, link.path());
                text(out, link.target());
                attributes(out, link.attributes());
            }
            case Entry.Image image -> {
                out.writeByte('i');
                text(out, image.path());
                attributes(out, image.attributes());
                out.writeLong(image.size());
                out.writeLong(image.dataBytes());
                image.pages().writeData(out);
            }
            case Pipe pipe -> {
                out.writeByte('p');
                text(out, pipe.path());
                attributes(out, pipe.attributes());
            }
            case HardLink link -> {
                out.writeByte('h');
                text(out, link.path());
                text(out, link.file());
            }
        }
    }

    static void attributes(DataOutputStream out, Attributes attributes) throws IOException {
        out.writeShort(attributes.mode());
        out.writeInt(attributes.user());
        out.writeInt(attributes.group());
        out.writeLong(attributes.mtime());
        out.writeShort(attributes.extended().size());
        for (Map.Entry<String, String> attribute : attributes.extended().entrySet()) {
            text(out, attribute.getKey());
            byte[] value = Names.bytes(attribute.getValue());
            out.writeInt(value.length);
            out.write(value);
        }
    }

    /**
     * Reads up to the first entry, for a reader that takes one {@link #next} at a time. That reader checks checksum and paths itself.
     *
     * @return the manifest without its entries
     */
    static Manifest head(DataInputStream in) throws IOException {
        Form form = Form.of(in.readLong());
        String guest = text(in);
        String id = text(in);
        long epoch = in.readLong();
        long sequence = in.readLong();
        Duration takenAt = Duration.ofNanos(in.readLong());
        String owner = text(in);
        Incarnation incarnation = new Incarnation(in.readLong(), in.readLong());
        return new Manifest(guest, new Snapshot(id, epoch, sequence, takenAt, owner, incarnation), form, List.of());
    }

    /** How many entries follow the head. */
    static int count(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 1 || count > MAX_ENTRIES) {
            throw new InvalidManifest("manifest: " + count + " entries, must be 1 to " + MAX_ENTRIES);
        }
        return count;
    }

    static Entry next(Form form, DataInputStream in, HashReader hashes) throws IOException {
        return form == Form.PLAIN ? plainEntry(in, hashes) : entry(in, hashes);
    }

    /** Reads the hashes of a file of that size. */
    interface HashReader {
        BlockHashes read(Form form, DataInputStream in, long size) throws IOException;

        default BlockHashes readPages(DataInputStream in, int count) throws IOException {
            return BlockHashes.readData(in, count);
        }
    }

    static BlockHashes hashes(Form form, DataInputStream in, long size) throws IOException {
        int count = Blocks.count(size);
        return form == Form.PLAIN ? new BlockHashes(in.readNBytes(count * Blocks.HASH)) : BlockHashes.readData(in, count);
    }

    private static Entry plainEntry(DataInputStream in, HashReader hashes) throws IOException {
        int type = in.readUnsignedByte();
        return switch (type) {
            case 'd' -> new Directory(text(in), mode(in, PLAIN_MODE), in.readLong());
            case 'f' -> plainFile(in, hashes);
            case 'l' -> new SymbolicLink(text(in), text(in));
            default -> throw new InvalidManifest("manifest: unknown type of entry " + type);
        };
    }

    private static RegularFile plainFile(DataInputStream in, HashReader hashes) throws IOException {
        String path = text(in);
        int mode = mode(in, PLAIN_MODE);
        long mtime = in.readLong();
        long size = in.readLong();
        // The hashes must be there: a size cannot make us allocate more than was sent.
        if (size < 0 || Math.ceilDiv(size, Blocks.BLOCK) > in.available() / Blocks.HASH) {
            throw new InvalidManifest(
                    "manifest: '" + Names.readable(path) + "' says " + size + " bytes without hashes for them");
        }
        return new RegularFile(path, mode, mtime, size, hashes.read(Form.PLAIN, in, size));
    }

    private static Entry entry(DataInputStream in, HashReader hashes) throws IOException {
        int type = in.readUnsignedByte();
        return switch (type) {
            case 'd' -> new Directory(text(in), attributes(in));
            case 'f' -> file(in, hashes);
            case 'l' -> new SymbolicLink(text(in), text(in), attributes(in));
            case 'i' -> image(in, hashes, text(in), attributes(in), in.readLong());
            case 'p' -> new Pipe(text(in), attributes(in));
            case 'h' -> new HardLink(text(in), text(in));
            default -> throw new InvalidManifest("manifest: unknown type of entry " + type);
        };
    }

    private static Entry image(DataInputStream in, HashReader hashes, String path, Attributes attributes, long size) throws IOException {
        return new Entry.Image(path, attributes, size, in.readLong(), hashes.readPages(in, Entry.Image.pageCount(size)));
    }

    private static RegularFile file(DataInputStream in, HashReader hashes) throws IOException {
        String path = text(in);
        Attributes attributes = attributes(in);
        long size = in.readLong();
        if (size < 0) {
            throw new InvalidManifest("manifest: '" + Names.readable(path) + "' says " + size + " bytes");
        }
        return new RegularFile(path, attributes, size, hashes.read(Form.COMPLETE, in, size));
    }

    static Attributes attributes(DataInputStream in) throws IOException {
        int mode = mode(in, MODE);
        int user = in.readInt();
        int group = in.readInt();
        long mtime = in.readLong();
        int count = in.readUnsignedShort();
        Map<String, String> extended = count == 0 ? Map.of() : new TreeMap<>();
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            String name = text(in);
            int length = in.readInt();
            if (length < 0 || length > MAX_VALUE) {
                throw new InvalidManifest(
                        "manifest: an attribute of " + length + " bytes, the limit is " + MAX_VALUE);
            }
            String value = Names.of(exactly(in, length));
            bytes += Attributes.extendedBytes(name, value);
            // Earlier releases wrote them without a limit.
            if (bytes > 8L * MAX_EXTENDED) {
                throw new InvalidManifest("manifest: a file's attributes have more than " + 8 * MAX_EXTENDED + " bytes");
            }
            extended.put(name, value);
        }
        return new Attributes(mode, user, group, mtime, extended);
    }

    private static int mode(DataInputStream in, int allowed) throws IOException {
        int mode = in.readUnsignedShort();
        if (mode > allowed) {
            throw new InvalidManifest("manifest: mode " + Integer.toOctalString(mode) + ", allowed is up to "
                    + Integer.toOctalString(allowed));
        }
        return mode;
    }

    private static void text(DataOutputStream out, String text) throws IOException {
        byte[] bytes = Names.bytes(text);
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static String text(DataInputStream in) throws IOException {
        int length = in.readUnsignedShort();
        if (length > MAX_TEXT) {
            throw new InvalidManifest("manifest: a text of " + length + " bytes, the limit is " + MAX_TEXT);
        }
        return Names.of(exactly(in, length));
    }

    private static byte[] exactly(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        if (in.readNBytes(bytes, 0, length) < length) {
            throw new InvalidManifest("manifest: ends within a text");
        }
        return bytes;
    }
}
