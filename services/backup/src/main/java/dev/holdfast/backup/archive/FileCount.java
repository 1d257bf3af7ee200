package dev.holdfast.backup.archive;

import dev.holdfast.backup.Progress;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.restore.ThinFile;
import dev.holdfast.storage.volume.ReadableSnapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Counts plain files as restic does: a file with two names counts twice. Of the other names, folders and links count. */
final class FileCount extends SimpleFileVisitor<Path> {

    /** They are listed in the description, whose size is limited. */
    private static final int MOST_THIN = 100;

    private final List<ThinFile> thin = new ArrayList<>();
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
    static FileCount of(ReadableSnapshot source, Progress progress) throws IOException {
        FileCount count = new FileCount(source, progress);
        Files.walkFileTree(source.folder(), count);
        return count;
    }

    Counts counts() {
        return new Counts(names, files, bytes, files, bytes);
    }

    /** The files with the largest holes. */
    List<ThinFile> thin() {
        return thin;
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
            if (attributes.size() >= ThinFile.LEAST_HOLES) {
                noteIfThin(file);
            }
            files++;
            bytes += attributes.size();
            progress.at("counting", bytes, 0);
        }
        return FileVisitResult.CONTINUE;
    }

    private void noteIfThin(Path file) throws IOException {
        ThinFile.of(source.folder(), file, offset -> {
                    requireWanted();
                    progress.at("counting", bytes + offset, 0);
                })
                .ifPresent(thin::add);
        if (thin.size() > MOST_THIN) {
            thin.remove(Collections.min(thin, Comparator.comparingLong(ThinFile::holes)));
        }
    }

    private void requireWanted() throws IOException {
        source.requireIntact();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }
}
