package dev.holdfast.backup.thin;

import dev.holdfast.backup.remote.TargetStore;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The files of one guest's repository, as the target sees them without the password. */
record RepositoryFolder(Path path) {

    /** restic renews its lock every 5 minutes, and itself takes one of this age for dead. */
    static final Duration LOCK_LIFE = Duration.ofMinutes(30);

    /** Snapshots, or locks, of one repository. */
    static final int MOST_FILES = 200_000;

    /** Folders whose names begin with an underscore belong to no guest. */
    static List<RepositoryFolder> below(Path served) throws IOException {
        try (Stream<Path> all = Files.list(served)) {
            return all.filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                    .filter(each -> !each.getFileName().toString().startsWith("_"))
                    .filter(each -> Files.exists(each.resolve("config")) || Files.exists(each.resolve("snapshots")))
                    .sorted()
                    .map(RepositoryFolder::new)
                    .toList();
        }
    }

    String guest() {
        return path.getFileName().toString();
    }

    /** Tells this repository from another of the same guest, also after a move to another folder. No client can change its config. */
    String identity() throws IOException {
        try (InputStream config = Files.newInputStream(path.resolve("config"))) {
            CRC32 sum = new CRC32();
            sum.update(config.readNBytes(4096));
            return guest() + "-" + HexFormat.of().toHexDigits((int) sum.getValue());
        }
    }

    List<Arrival> snapshots() throws IOException {
        return arrivals("snapshots");
    }

    /** For a file that restic cannot read, and therefore cannot forget. */
    void deleteSnapshot(String id) throws IOException {
        Files.deleteIfExists(path.resolve("snapshots").resolve(id));
    }

    boolean isLocked() throws IOException {
        return !arrivals("locks").isEmpty();
    }

    /** Goes by the time of arrival. restic goes by the time in the lock, which a client with a wrong clock may have set years ahead. */
    void deleteDeadLocks(Instant now) throws IOException {
        for (Arrival lock : arrivals("locks")) {
            if (lock.at().isBefore(now.minus(LOCK_LIFE))) {
                Files.deleteIfExists(path.resolve("locks").resolve(lock.id()));
            }
        }
    }

    long bytes() throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            return all.map(Path::toFile)
                    .filter(File::isFile)
                    .mapToLong(File::length)
                    .sum();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private List<Arrival> arrivals(String folder) throws IOException {
        List<Arrival> found = new ArrayList<>();
        if (!Files.exists(path.resolve(folder))) {
            return found;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                path.resolve(folder),
                file -> TargetStore.IS_ID.test(file.getFileName().toString()))) {
            for (Path file : files) {
                if (found.size() == MOST_FILES) {
                    throw new IOException(path.resolve(folder) + " holds more than " + MOST_FILES
                            + " files. Find out who writes them");
                }
                add(file, found);
            }
        }
        return found;
    }

    private static void add(Path file, List<Arrival> found) throws IOException {
        try {
            BasicFileAttributes facts =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (facts.isRegularFile()) {
                found.add(new Arrival(
                        file.getFileName().toString(), facts.lastModifiedTime().toInstant()));
            }
        } catch (NoSuchFileException gone) {
            // A lock that its client has removed meanwhile.
        }
    }
}
