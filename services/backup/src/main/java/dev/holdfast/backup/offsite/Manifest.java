package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The list of the files that make one copy. An intruder with the key can write one too, and on some servers with any time. Only
 * its SHA-256 identifies it.
 *
 * <pre>
 * holdfast-copy 1 FILES BYTES GUESTS SNAPSHOTS LOCKED-UNTIL-MILLIS (or 0)
 * PATH BYTES ARRIVED-MILLIS [SHA-256 of a config]
 * </pre>
 */
public final class Manifest {

    /**
     * What its first line says.
     *
     * @param at when the copy was finished, by the store's clock
     * @param lockedUntil as it was then; null if it is not locked
     * @param sha256 of the whole manifest; null until that is known
     */
    public record Summary(
            Instant at, int files, long bytes, int guests, int snapshots, Instant lockedUntil, String sha256) {

        Summary with(String sum) {
            return new Summary(at, files, bytes, guests, snapshots, lockedUntil, sum);
        }
    }

    private static final Pattern HEAD =
            Pattern.compile("holdfast-copy 1 (\\d{1,9}) (\\d{1,18}) (\\d{1,9}) (\\d{1,9}) (\\d{1,15})\n");
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,15}) (-?\\d{1,15})(?: ([0-9a-f]{64}))?");
    private static final int LONGEST_LINE = 320;

    private final CopyStore.Stored stored;
    private final Summary summary;
    private final List<RepositoryFile> files;

    private Manifest(CopyStore.Stored stored, Summary summary, List<RepositoryFile> files) {
        this.stored = stored;
        this.summary = summary;
        this.files = files;
    }

    static Summary summary(List<RepositoryFile> files, Instant at, Instant lockedUntil) {
        List<String> snapshots = files.stream()
                .filter(file -> file.kind().equals("snapshots"))
                .map(RepositoryFile::repository)
                .filter(name -> !name.equals(Catalogue.NAME))
                .toList();
        long bytes = files.stream().mapToLong(RepositoryFile::size).sum();
        return new Summary(at, files.size(), bytes, Set.copyOf(snapshots).size(), snapshots.size(), lockedUntil, null);
    }

    static Content text(Summary summary, List<RepositoryFile> files) {
        long until = summary.lockedUntil() == null ? 0 : summary.lockedUntil().toEpochMilli();
        StringBuilder text = new StringBuilder("holdfast-copy 1 " + summary.files() + " " + summary.bytes() + " "
                + summary.guests() + " " + summary.snapshots() + " " + until + "\n");
        for (RepositoryFile file : files) {
            text.append(file.path() + " " + file.size() + " " + file.arrivedMillis());
            text.append(file.configSum() == null ? "\n" : " " + file.configSum() + "\n");
        }
        return Content.of(text.toString());
    }

    CopyStore.Stored stored() {
        return stored;
    }

    Summary summary() {
        return summary;
    }

    List<RepositoryFile> files() {
        return files;
    }

    /** Empty unless it begins as a manifest does, and is no longer than its files need. */
    static Optional<Summary> head(CopyStore store, CopyStore.Stored stored) throws IOException {
        Matcher head = HEAD.matcher(new String(store.start(stored, LONGEST_LINE), StandardCharsets.ISO_8859_1));
        if (!head.lookingAt() || stored.size() > (Long.parseLong(head.group(1)) + 1) * LONGEST_LINE) {
            return Optional.empty();
        }
        long until = Long.parseLong(head.group(5));
        return Optional.of(new Summary(
                stored.at(),
                Integer.parseInt(head.group(1)),
                Long.parseLong(head.group(2)),
                Integer.parseInt(head.group(3)),
                Integer.parseInt(head.group(4)),
                until == 0 ? null : Instant.ofEpochMilli(until),
                null));
    }

    static Optional<Manifest> read(CopyStore store, CopyStore.Stored stored, Summary summary) throws IOException {
        if (summary.files() == 0) {
            return Optional.empty();
        }
        Path text = Files.createTempDirectory("holdfast-manifest").resolve("text");
        try {
            if (!store.download(stored, text)) {
                return Optional.empty();
            }
            try (Stream<String> lines = Files.lines(text, StandardCharsets.ISO_8859_1)) {
                List<RepositoryFile> files = lines.skip(1)
                        .limit(summary.files() + 1L)
                        .map(Manifest::file)
                        .toList();
                boolean isWhole = files.size() == summary.files()
                        && !files.contains(null)
                        && files.stream().map(RepositoryFile::path).distinct().count() == files.size();
                return isWhole
                        ? Optional.of(new Manifest(
                                stored, summary.with(Content.of(text).sha256()), files))
                        : Optional.empty();
            }
        } finally {
            FileTree.discard(text.getParent());
        }
    }

    /** Null unless it names a file of a repository: a forged path must not lead out of the folder that is fetched into. */
    private static RepositoryFile file(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches() || !Layout.isOfRepository(parts.group(1))) {
            return null;
        }
        RepositoryFile file = new RepositoryFile(
                parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)), parts.group(4));
        return file.sha256() == null ? null : file;
    }
}
