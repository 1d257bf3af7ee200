package dev.holdfast.storage.restore;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.ManifestFormat;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty folder while a backup fills it. Nobody else can enter it until it is finished, and closing it before that empties it
 * again.
 */
public final class RestoredFolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RestoredFolder.class);
    private static final String MODE = "unix:mode";
    private static final int OWNER_ONLY = 0700;

    private final Path folder;
    private final String absolute;
    private final int modeBefore;
    private final Path scratch;
    private boolean finished;

    private RestoredFolder(Path folder) throws IOException {
        this.folder = folder;
        this.absolute = Names.absolute(folder);
        this.modeBefore = mode(folder);
        Files.setAttribute(folder, MODE, OWNER_ONLY);
        this.scratch = Files.createTempDirectory(folder, ".restoring-");
    }

    /** Makes the folder unless it is there. */
    public static RestoredFolder begin(Path folder) throws IOException {
        Path real = Files.createDirectories(folder).toRealPath();
        try (DirectoryStream<Path> names = Files.newDirectoryStream(real)) {
            if (names.iterator().hasNext()) {
                throw new FileSystemException(folder.toString(), null, "the folder is not empty");
            }
        }
        return new RestoredFolder(real);
    }

    /** A place on the same file system for what is fetched. It is gone in the end. */
    public Path scratch() {
        return scratch;
    }

    Path path(String path) {
        return Names.resolve(folder, path);
    }

    /** As {@link FileCalls} takes it. */
    String name(String path) {
        return path.isEmpty() ? absolute : absolute + "/" + path;
    }

    /**
     * Takes over plain files from a folder in {@link #scratch}, gives them their holes back, and finishes this folder as that one is.
     *
     * @param files how many regular files there must be
     * @param bytes the sum of their sizes
     * @param done hears how many bytes were looked at
     * @throws SnapshotDamaged if there are others
     */
    public void adopt(Path fetched, long files, long bytes, LongConsumer done) throws IOException {
        if (!Files.isDirectory(fetched, NOFOLLOW_LINKS) || !fetched.toRealPath().equals(fetched)) {
            throw new SnapshotDamaged("it has no folder of files");
        }
        try (FileCalls calls = new FileCalls()) {
            Attributes top = attributes(calls, Names.absolute(fetched));
            Files.setAttribute(fetched, MODE, OWNER_ONLY);
            long[] found = new long[2];
            inspect(fetched, new Holes(calls, done), found);
            if (found[0] != files || found[1] != bytes) {
                throw new SnapshotDamaged(
                        "%d files with %d bytes came back, not %d with %d".formatted(found[0], found[1], files, bytes));
            }
            try (DirectoryStream<Path> names = Files.newDirectoryStream(fetched)) {
                for (Path name : names) {
                    move(name, folder.resolve(name.getFileName()));
                }
            }
            finish(calls, new Restoration(calls), top);
        }
    }

    /** @param found files and bytes so far */
    private static void inspect(Path directory, Holes holes, long[] found) throws IOException {
        int mode = mode(directory);
        boolean closed = !Files.isReadable(directory) || !Files.isExecutable(directory);
        if (closed) {
            Files.setAttribute(directory, MODE, OWNER_ONLY);
        }
        try (DirectoryStream<Path> names = Files.newDirectoryStream(directory)) {
            for (Path name : names) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException();
                }
                BasicFileAttributes what = Files.readAttributes(name, BasicFileAttributes.class, NOFOLLOW_LINKS);
                if (what.isDirectory()) {
                    inspect(name, holes, found);
                } else if (what.isRegularFile()) {
                    found[0]++;
                    found[1] += what.size();
                    holes.punch(name, what.size());
                }
            }
        }
        if (closed) {
            Files.setAttribute(directory, MODE, mode);
        }
    }

    /** Only root may move a folder that it may not write to. */
    private static void move(Path from, Path to) throws IOException {
        if (Files.isDirectory(from, NOFOLLOW_LINKS) && !Files.isWritable(from)) {
            int mode = mode(from);
            Files.setAttribute(from, MODE, OWNER_ONLY);
            Files.setAttribute(Files.move(from, to), MODE, mode);
        } else {
            Files.move(from, to);
        }
    }

    static Attributes attributes(FileCalls calls, String name) throws IOException {
        FileCalls.Status status = calls.status(FileCalls.ABSOLUTE, name);
        Map<String, String> extended = new TreeMap<>();
        for (String attribute : calls.attributes(name, false)) {
            String value = calls.attribute(name, attribute, false);
            if (value != null) {
                extended.put(attribute, value);
            }
        }
        return new Attributes(
                status.mode() & ManifestFormat.MODE, status.user(), status.group(), status.mtime(), extended);
    }

    private static int mode(Path path) throws IOException {
        return (int) Files.getAttribute(path, MODE) & ManifestFormat.MODE;
    }

    /** Gives the folder itself its attributes, and makes all of it durable. */
    void finish(FileCalls calls, Restoration restoration, Attributes top) throws IOException {
        FileTree.delete(scratch);
        int descriptor = calls.open(FileCalls.ABSOLUTE, absolute, FileCalls.READ);
        try {
            restoration.give(folder, absolute, top);
            calls.syncFileSystem(descriptor, absolute);
        } finally {
            FileCalls.close(descriptor);
        }
        finished = true;
        if (restoration.problems() != null) {
            LOG.warn("the files in {} lack owners or attributes: {}", folder, restoration.problems());
        }
    }

    @Override
    public void close() throws IOException {
        if (!finished) {
            Files.setAttribute(folder, MODE, OWNER_ONLY);
            try (DirectoryStream<Path> names = Files.newDirectoryStream(folder)) {
                for (Path name : names) {
                    FileTree.delete(name);
                }
            }
            Files.setAttribute(folder, MODE, modeBefore);
        }
    }
}
