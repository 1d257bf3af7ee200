package dev.holdfast.recovery.action;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.plan.IsoImage;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.messaging.security.Sha256;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder of a node's ISO images. A file gets its name only when it is whole and on the disk, and is never replaced. */
public final class IsoStore {

    private static final Logger LOG = LoggerFactory.getLogger(IsoStore.class);

    /** The log may be on the same disk, and its writes must not wait behind gigabytes. */
    private static final long SYNC_EVERY = 8L << 20;

    private static final long LEAST_RESERVE = 1L << 30;
    private static final long MOST_RESERVE = 20L << 30;

    private final Path folder;
    private final String draftPrefix;

    /** Nodes of one host share the folder. */
    public IsoStore(Path folder, String node) {
        this.folder = folder;
        this.draftPrefix = "." + node + ".";
    }

    /** By name. Those that a person has copied into the folder are among them. */
    List<IsoImage> images() throws IOException {
        List<IsoImage> images = new ArrayList<>();
        for (Path file : files()) {
            images.add(new IsoImage(
                    file.toString(), file.toFile().isFile() ? file.toFile().length() : 0));
        }
        return images.stream()
                .filter(IsoImage::isWellFormed)
                .limit(IsoImage.MOST)
                .toList();
    }

    /** Deletes what a crash has left of this node's uploads. */
    void deleteDrafts() throws IOException {
        for (Path file : files()) {
            if (file.getFileName().toString().startsWith(draftPrefix)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** @throws IOException with the remedy, if it would not store that image */
    void requireRoom(String name, long bytes) throws IOException {
        if (Files.exists(file(name), LinkOption.NOFOLLOW_LINKS)) {
            throw taken(name);
        }
        if (images().size() >= IsoImage.MOST) {
            throw new IOException("it has " + IsoImage.MOST + " images, which is the limit; delete one");
        }
        requireFree(bytes);
    }

    void store(String name, long bytes, InputStream content) throws IOException {
        // Machines have accounts of their own. A folder that they could also list would be closed at their start.
        Files.setPosixFilePermissions(Files.createDirectories(folder), PosixFilePermissions.fromString("rwx--x--x"));
        Durable.sync(folder.getParent());
        Path draft = Files.createTempFile(folder, draftPrefix, ".part");
        try {
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
            MessageDigest digest = Sha256.digest();
            fill(draft, bytes, new DigestInputStream(content, digest));
            if (Files.notExists(file(name))) {
                Files.deleteIfExists(checksumFile(name));
            }
            publish(draft, name);
            AtomicFile.replace(checksumFile(name), HexFormat.of().formatHex(digest.digest()) + "  " + name + "\n");
        } finally {
            Files.deleteIfExists(draft);
        }
        Durable.sync(folder);
    }

    /** Holds the last piece back if the image differs from its recorded SHA-256, so that no node stores it. */
    void send(String name, long bytes, OutputStream to) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (InputStream content = new DigestInputStream(Files.newInputStream(require(name, bytes)), digest)) {
            byte[] piece = content.readNBytes(1 << 16);
            for (byte[] next = content.readNBytes(1 << 16); next.length > 0; next = content.readNBytes(1 << 16)) {
                to.write(piece);
                piece = next;
            }
            verify(name, HexFormat.of().formatHex(digest.digest()));
            to.write(piece);
        }
    }

    /** An image that a person or an earlier release has put here may have no checksum. */
    private void verify(String name, String found) throws IOException {
        if (Files.notExists(checksumFile(name))) {
            return;
        }
        try (InputStream recorded = Files.newInputStream(checksumFile(name))) {
            if (!found.equalsIgnoreCase(new String(recorded.readNBytes(found.length()), StandardCharsets.US_ASCII))) {
                String problem = "%s has the SHA-256 %s, which differs from %s. Delete the image, and upload it again"
                        .formatted(file(name), found, checksumFile(name));
                LOG.warn("{}", problem);
                throw new IOException(problem);
            }
        }
    }

    /** In the format of sha256sum(1). */
    private Path checksumFile(String name) throws IOException {
        return file(name).resolveSibling(name + ".sha256");
    }

    /** @throws IOException unless it has that image */
    Path require(String name, long bytes) throws IOException {
        if (!Files.isRegularFile(file(name)) || Files.size(file(name)) != bytes) {
            throw new IOException("it has no " + name + " of " + bytes + " bytes");
        }
        return file(name);
    }

    void delete(String name) throws IOException {
        Files.deleteIfExists(checksumFile(name));
        if (Files.deleteIfExists(file(name))) {
            Durable.sync(folder);
        }
    }

    private void fill(Path draft, long bytes, InputStream content) throws IOException {
        byte[] piece = new byte[1 << 16];
        try (FileChannel file = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            OutputStream out = Channels.newOutputStream(file);
            for (long done = 0; done < bytes; ) {
                int wanted = (int) Math.min(piece.length, bytes - done);
                if (content.readNBytes(piece, 0, wanted) < wanted) {
                    throw new EOFException("the upload was cut");
                }
                out.write(piece, 0, wanted);
                done += wanted;
                if (done % SYNC_EVERY == 0) {
                    file.force(false);
                    requireFree(bytes - done);
                }
            }
            file.force(true);
        }
    }

    /** Unlike a rename, a link never replaces a file. Another node of this host may have stored the same one. */
    private void publish(Path draft, String name) throws IOException {
        try {
            Files.createLink(file(name), draft);
        } catch (FileAlreadyExistsException there) {
            if (Files.mismatch(file(name), draft) >= 0) {
                throw taken(name);
            }
        }
    }

    private void requireFree(long bytes) throws IOException {
        File disk = (Files.isDirectory(folder) ? folder : folder.getParent()).toFile();
        requireFree(bytes, disk.getUsableSpace(), disk.getTotalSpace());
    }

    static void requireFree(long bytes, long free, long size) throws IOException {
        long reserve = Math.clamp(size / 10, LEAST_RESERVE, MOST_RESERVE);
        if (free - bytes < reserve) {
            throw new IOException("its disk has %s free, the image needs %s, and %s must stay free; make room there"
                    .formatted(ByteSizeText.rounded(free), ByteSizeText.rounded(bytes), ByteSizeText.rounded(reserve)));
        }
    }

    private static IOException taken(String name) {
        return new IOException("it has an image " + name + " already; delete that, or rename yours");
    }

    private Path file(String name) throws IOException {
        if (IsoImage.mistake(name, 1).isPresent()) {
            throw new IOException("that is no name of an image");
        }
        return folder.resolve(name);
    }

    private List<Path> files() throws IOException {
        return Files.isDirectory(folder)
                ? FileTree.children(folder).stream().sorted().toList()
                : List.of();
    }
}
