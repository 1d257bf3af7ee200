package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The list of the files that make one copy. An intruder with the key can write one too, but not with an earlier time.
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
     */
    public record Summary(Instant at, int files, long bytes, int guests, int snapshots, Instant lockedUntil) {}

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

    /** Those that the place holds, oldest first. What only has a manifest's name is left out with a warning. */
    public static List<Summary> all(CopyPlace place, Consumer<String> warnings) throws IOException {
        try (CopyStore store = CopyStore.of(place)) {
            List<Summary> all = new ArrayList<>();
            for (CopyStore.Stored each : candidates(store.list(Layout.MANIFESTS))) {
                summary(store, each).ifPresentOrElse(all::add, () -> warnings.accept(unreadable(each)));
            }
            return all;
        }
    }

    /** The newest that can be read among those that were written before that time. */
    static Optional<Manifest> newest(
            CopyStore store, Map<String, List<CopyStore.Stored>> listed, Instant before, Consumer<String> warnings)
            throws IOException {
        for (CopyStore.Stored each : candidates(listed).reversed()) {
            if (each.at().isBefore(before)) {
                Optional<Manifest> manifest = read(store, each);
                if (manifest.isPresent()) {
                    return manifest;
                }
                warnings.accept(unreadable(each));
            }
        }
        return Optional.empty();
    }

    static Summary summary(List<RepositoryFile> files, Instant at, Instant lockedUntil) {
        List<String> snapshots = files.stream()
                .filter(file -> file.kind().equals("snapshots"))
                .map(RepositoryFile::repository)
                .filter(name -> !name.equals(Catalogue.NAME))
                .toList();
        long bytes = files.stream().mapToLong(RepositoryFile::size).sum();
        return new Summary(at, files.size(), bytes, Set.copyOf(snapshots).size(), snapshots.size(), lockedUntil);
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

    private static List<CopyStore.Stored> candidates(Map<String, List<CopyStore.Stored>> listed) {
        return listed.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.path().startsWith(Layout.MANIFESTS) && !each.isMarker())
                .sorted(Comparator.comparing(CopyStore.Stored::at).thenComparing(CopyStore.Stored::path))
                .toList();
    }

    private static Optional<Summary> summary(CopyStore store, CopyStore.Stored stored) throws IOException {
        Matcher head = HEAD.matcher(new String(store.start(stored, LONGEST_LINE), StandardCharsets.ISO_8859_1));
        if (!head.lookingAt()) {
            return Optional.empty();
        }
        long until = Long.parseLong(head.group(5));
        return Optional.of(new Summary(
                stored.at(),
                Integer.parseInt(head.group(1)),
                Long.parseLong(head.group(2)),
                Integer.parseInt(head.group(3)),
                Integer.parseInt(head.group(4)),
                until == 0 ? null : Instant.ofEpochMilli(until)));
    }

    private static Optional<Manifest> read(CopyStore store, CopyStore.Stored stored) throws IOException {
        Summary summary = summary(store, stored).orElse(null);
        if (summary == null || summary.files() == 0 || stored.size() > (summary.files() + 1L) * LONGEST_LINE) {
            return Optional.empty();
        }
        Layout.requireMemoryFor(summary.files());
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
                return isWhole ? Optional.of(new Manifest(stored, summary, files)) : Optional.empty();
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

    private static String unreadable(CopyStore.Stored stored) {
        return "Warning: " + stored.path() + ", written at " + stored.at()
                + ", is not a copy's list of files. It is left out.";
    }
}
