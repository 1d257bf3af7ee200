package dev.holdfast.operations.support;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.view.Failure;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The zip file. It grows in a private folder beside its target and gets its name when it is complete. */
public final class SupportZip implements AutoCloseable {

    private static final String UNFINISHED = "bundle.zip";

    private final Path target;
    private final boolean replaces;
    private final BundleContents contents;
    private final Path work;
    private final FileChannel file;
    private final ZipOutputStream zip;
    private final Thread onSignal = new Thread(this::removeWork, "support-cleanup");

    /** @throws Failure if the target exists and may not be replaced, or its folder does not exist */
    public SupportZip(Path target, boolean replaces, BundleContents contents) throws IOException {
        this.target = target.toAbsolutePath();
        this.replaces = replaces;
        this.contents = contents;
        requireUsableTarget();
        work = Files.createTempDirectory(this.target.getParent(), ".holdfast-support-");
        try {
            file = FileChannel.open(
                    work.resolve(UNFINISHED),
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (IOException failed) {
            removeWork();
            throw failed;
        }
        zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /** A place for a file that is removed when the bundle is closed. */
    public Path scratch(String name) {
        return work.resolve(name);
    }

    /** Adds bytes that are masked already. */
    public void add(String name, String about, byte[] bytes) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(bytes);
        contents.included(name, bytes.length, about);
    }

    /** Adds a file that is masked already. */
    public void add(String name, String about, Path source) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        contents.included(name, Files.copy(source, zip), about);
    }

    /** Adds the table of contents and gives the file its name. Returns its size. */
    public long complete() throws IOException {
        zip.putNextEntry(new ZipEntry(BundleContents.FILE));
        zip.write(contents.text().getBytes(StandardCharsets.UTF_8));
        zip.finish();
        zip.flush();
        file.force(true);
        zip.close();
        requireUsableTarget();
        Files.move(work.resolve(UNFINISHED), target, StandardCopyOption.ATOMIC_MOVE);
        return Files.size(target);
    }

    @Override
    public void close() throws IOException {
        try {
            file.close();
        } finally {
            removeWork();
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
    }

    private void requireUsableTarget() {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
                throw Failure.badInput(target + " is not a regular file. Name a new file, such as support.zip.");
            }
            if (!replaces) {
                throw Failure.badInput(target + " exists. Name another file, or add --force to replace it.");
            }
        } else if (!Files.isDirectory(target.getParent())) {
            throw Failure.badInput("The folder " + target.getParent() + " does not exist. Name a file in another one.");
        }
    }

    private void removeWork() {
        FileTree.discard(work);
    }
}
