package dev.holdfast.backup.archive;

import dev.holdfast.backup.Progress;
import dev.holdfast.replication.volume.ManifestFile.Counts;
import dev.holdfast.replication.volume.ReadableSnapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Counts plain files as restic does: a file with two names counts twice. Of the other names, folders and links count. */
final class FileCount extends SimpleFileVisitor<Path> {

    private final ReadableSnapshot source;
    private final Progress progress;
    private long names;
    private long files;
    private long bytes;

    private FileCount(ReadableSnapshot source, Progress progress) {
        this.source = source;
        this.progress = progress;
    }

    /** It lets go of the folders at the next name when the source is taken away, because a failover waits to unmount them. */
    static Counts of(ReadableSnapshot source, Progress progress) throws IOException {
        FileCount count = new FileCount(source, progress);
        Files.walkFileTree(source.folder(), count);
        return new Counts(count.names, count.files, count.bytes, count.files, count.bytes);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        requireWanted();
        names++;
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (names == 0) {
            throw new NotDirectoryException(file.toString());
        }
        requireWanted();
        if (!attributes.isOther()) {
            names++;
        }
        if (attributes.isRegularFile()) {
            files++;
            bytes += attributes.size();
            progress.at("counting", bytes, 0);
        }
        return FileVisitResult.CONTINUE;
    }

    private void requireWanted() throws IOException {
        source.requireIntact();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }
}
