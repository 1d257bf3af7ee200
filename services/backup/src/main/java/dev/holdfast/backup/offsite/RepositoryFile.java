package dev.holdfast.backup.offsite;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One file of a repository.
 *
 * @param path as {@code shop-db/index/ID}
 * @param arrivedMillis its time at the target, by which thinning goes
 * @param configSum SHA-256 of a {@code config}; null for the other files, whose name it is
 */
record RepositoryFile(String path, long size, long arrivedMillis, String configSum) {

    String repository() {
        return path.substring(0, path.indexOf('/'));
    }

    /** {@code config}, {@code keys}, {@code index}, {@code snapshots} or {@code data}. */
    String kind() {
        return path.split("/", 3)[1];
    }

    String sha256() {
        return kind().equals("config") ? configSum : path.substring(path.lastIndexOf('/') + 1);
    }

    /**
     * The files of a repository at the target, without the sum of its config. restic writes data, index and snapshot in this order.
     * They are listed in the reverse one, so a running backup's snapshot is never listed without its data.
     *
     * @param most the list ends after one more than this
     */
    static List<RepositoryFile> at(Path served, String repository, int most) throws IOException {
        List<RepositoryFile> found = new ArrayList<>();
        if (Files.isDirectory(served.resolve(repository), LinkOption.NOFOLLOW_LINKS)) {
            for (String kind : List.of("snapshots", "index", "data", "keys", "config")) {
                list(served, served.resolve(repository).resolve(kind), found, most);
            }
        }
        return found;
    }

    private static void list(Path served, Path top, List<RepositoryFile> found, int most) throws IOException {
        Files.walkFileTree(top, Set.of(), 2, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes facts) throws IOException {
                if (found.size() > most) {
                    return FileVisitResult.TERMINATE;
                }
                String path = served.relativize(file).toString();
                if (facts.isRegularFile() && Layout.isOfRepository(path)) {
                    found.add(new RepositoryFile(
                            path, facts.size(), facts.lastModifiedTime().toMillis(), null));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
                if (cause instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw cause;
            }
        });
    }
}
