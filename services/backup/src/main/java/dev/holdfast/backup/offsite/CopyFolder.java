package dev.holdfast.backup.offsite;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A copy on a disk, or on a folder that another server shares. Nothing locks it. */
record CopyFolder(Path root) implements CopyStore {

    /** Without it the folder may be a bare mount point, and the copy would fill the system's disk. */
    private static final String MARK = "holdfast-copy.id";

    private static final String VERSION = "-";

    /** Makes the folder one for copies, unless it is. Only a person's command calls this. */
    void mark() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(root + " is not a folder. Mount the disk there, or correct the address");
        }
        if (Files.notExists(root.resolve(MARK))) {
            AtomicFile.replace(root.resolve(MARK), UUID.randomUUID() + "\n");
        }
    }

    @Override
    public String identity() throws IOException {
        if (Files.notExists(root.resolve(MARK))) {
            throw new IOException(root + " lacks " + MARK
                    + ". Mount the disk there. For a new disk, run: holdfast backup copy check");
        }
        return Files.readString(root.resolve(MARK), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void scan(String start, Visitor visitor) throws IOException {
        identity();
        for (Path top : start.isEmpty() ? FileTree.children(root) : List.of(root.resolve(start))) {
            if (Layout.hasFolder(root.relativize(top).getName(0).toString()) && Files.exists(top)) {
                walk(top, visitor);
            }
        }
    }

    @Override
    public Optional<String> sha256(Stored stored) throws IOException {
        return Optional.of(Content.of(root.resolve(stored.path())).sha256());
    }

    @Override
    public String put(String path, Content content, Instant lockedUntil) throws IOException {
        Path file = root.resolve(path);
        Path draft = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".part");
        try (InputStream in = content.source().open()) {
            Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
            if (!Content.of(draft).sha256().equals(content.sha256())) {
                throw new IOException(path + " changed while it was copied. Check both disks");
            }
            Durable.sync(draft);
            Durable.rename(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
        return VERSION;
    }

    @Override
    public boolean lock(String path, String version, Instant until) {
        return true;
    }

    @Override
    public boolean delete(String path, String version) throws IOException {
        Files.deleteIfExists(root.resolve(path));
        return true;
    }

    @Override
    public boolean download(Stored stored, Path file) throws IOException {
        Files.copy(root.resolve(stored.path()), file, StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    @Override
    public byte[] start(Stored stored, int bytes) throws IOException {
        try (InputStream in = Files.newInputStream(root.resolve(stored.path()))) {
            return in.readNBytes(bytes);
        }
    }

    @Override
    public void close() {}

    private void walk(Path top, Visitor visitor) throws IOException {
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes facts) throws IOException {
                String path = root.relativize(file).toString();
                if (facts.isRegularFile() && Layout.has(path)) {
                    visitor.visit(new Stored(
                            path,
                            VERSION,
                            facts.size(),
                            facts.lastModifiedTime().toInstant(),
                            false));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
