package dev.holdfast.backup.offsite;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.offsite.CopyState.Kept;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.restic.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings one repository into the copy. Files that the target no longer has leave the copy only if the repository is sound without
 * them, as after thinning.
 */
final class RepositoryCopy {

    /**
     * What the new copy holds of the repository.
     *
     * @param trouble null for none
     */
    record Result(List<Kept> files, String trouble) {}

    /** How many files the repository may have in the copy, and how many bytes may be added. */
    record Room(int files, long bytes) {}

    /** Thinning changes a repository once a day. */
    private static final int ATTEMPTS = 3;

    /** The server writes a file under its final name, so one that has changed so lately may be half written. */
    private static final Duration STILL_WRITTEN = Duration.ofMinutes(10);

    /** restic writes at most 128 MiB, and S3 takes 5 GB at once. */
    private static final long LARGEST_FILE = 1L << 30;

    private final String name;
    private final Copying.Settings settings;
    private final Sender sender;
    private final ObjectVersions versions;
    private final Map<String, Kept> before;
    /** With what earlier attempts have sent. */
    private final Map<String, Kept> known;

    private final Set<String> damaged = new ConcurrentSkipListSet<>();

    RepositoryCopy(String name, List<Kept> before, Copying.Settings settings, Sender sender, ObjectVersions versions) {
        this.name = name;
        this.settings = settings;
        this.sender = sender;
        this.versions = versions;
        this.before =
                before.stream().collect(Collectors.toMap(kept -> kept.file().path(), kept -> kept));
        this.known = new ConcurrentHashMap<>(this.before);
    }

    Result run(Room room, Progress progress) throws IOException, InterruptedException {
        boolean acceptsLoss = settings.acceptLoss().contains(name);
        boolean hasFailedBefore = false;
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            List<RepositoryFile> files = RepositoryFile.at(settings.served(), name, room.files());
            if (files.size() > room.files()) {
                return unchanged("has more than the " + room.files()
                        + " files for which memory is left. Look for junk in it. " + Layout.MORE_MEMORY);
            }
            if (!acceptsLoss && !before.isEmpty() && !hasSameConfig(files)) {
                return held(List.of(), "is gone at the target, or was replaced");
            }
            if (files.stream().noneMatch(file -> file.kind().equals("config"))) {
                return new Result(List.of(), null);
            }
            Optional<String> refusal = refusal(files, room, attempt == 1, progress);
            if (refusal.isPresent()) {
                return unchanged(refusal.get());
            }
            List<Kept> sent = send(files, progress);
            progress.at("checking " + name, 0, 0);
            Optional<String> fault = fault();
            Set<String> listed = indexAndSnapshots(files);
            Set<String> present = indexAndSnapshots(RepositoryFile.at(settings.served(), name, room.files()));
            if (fault.isEmpty() && present.containsAll(listed)) {
                return loss(sent)
                        .filter(_ -> !acceptsLoss)
                        .map(why -> held(sent, why))
                        .orElseGet(() -> new Result(sent, null));
            }
            // One check can fail for a passing cause, such as a lack of memory. Only a person could undo what follows.
            boolean hasFailed = fault.isPresent() && present.equals(listed);
            if (hasFailed && hasFailedBefore) {
                return acceptsLoss ? new Result(sent, name + " " + fault.get()) : held(sent, fault.get());
            }
            hasFailedBefore = hasFailed;
        }
        return unchanged("kept changing while it was copied. Run the copy again");
    }

    /** What is sent stays locked and is paid for, so junk must be found before. */
    private Optional<String> refusal(List<RepositoryFile> files, Room room, boolean isFirst, Progress progress)
            throws InterruptedException {
        long growth = files.stream()
                .filter(file -> !before.containsKey(file.path()))
                .mapToLong(RepositoryFile::size)
                .sum();
        if (growth > room.bytes()) {
            return Optional.of("has grown by " + Math.ceilDiv(growth, 1 << 20) + " MiB, and this run may send only "
                    + (room.bytes() >> 20) + " MiB more. If these are your backups, run the copy with --accept-growth");
        }
        if (!isFirst || !before.isEmpty() || settings.acceptLoss().contains(name)) {
            return Optional.empty();
        }
        progress.at("checking " + name, 0, 0);
        return fault().isEmpty()
                ? Optional.empty()
                : fault().map(why ->
                        why + ", so it is not copied. Remove it, or copy it as it is with --accept-loss " + name);
    }

    private Result unchanged(String why) {
        return new Result(List.copyOf(before.values()), name + " " + why);
    }

    private Result held(List<Kept> sent, String why) {
        Map<String, Kept> all = new HashMap<>(before);
        all.replaceAll((_, kept) -> kept.asLost());
        sent.forEach(kept -> all.put(kept.file().path(), kept));
        return new Result(
                List.copyOf(all.values()),
                name + " " + why
                        + (before.isEmpty()
                                ? ""
                                : ". The copy keeps its files. To give them up, run the copy with --accept-loss "
                                        + name));
    }

    private boolean hasSameConfig(List<RepositoryFile> files) throws IOException {
        Kept config = before.get(name + "/config");
        return files.stream().anyMatch(file -> file.kind().equals("config"))
                && (config == null
                        || Content.of(settings.served().resolve(config.file().path()))
                                .sha256()
                                .equals(config.file().sha256()));
    }

    /** What a repository that is sound in itself has lost. */
    private Optional<String> loss(List<Kept> sent) {
        if (!keepsASnapshot(sent)) {
            return Optional.of("has lost all its earlier backups at the target");
        }
        if (newestSnapshot(sent) < newestSnapshot(before.values())) {
            return Optional.of("has lost its newest backups at the target");
        }
        Set<String> present = sent.stream().map(kept -> kept.file().path()).collect(Collectors.toSet());
        return before.values().stream()
                        .anyMatch(kept ->
                                kept.lost() && !present.contains(kept.file().path()))
                ? Optional.of("still lacks files that the target has lost")
                : Optional.empty();
    }

    /** When it arrived. Thinning always keeps that one. */
    private static long newestSnapshot(Collection<Kept> files) {
        return files.stream()
                .map(Kept::file)
                .filter(file -> file.kind().equals("snapshots"))
                .mapToLong(RepositoryFile::arrivedMillis)
                .max()
                .orElse(0);
    }

    private boolean keepsASnapshot(List<Kept> sent) {
        Predicate<Kept> isSnapshot = kept -> kept.file().kind().equals("snapshots");
        return before.values().stream().noneMatch(isSnapshot)
                || sent.stream()
                        .filter(isSnapshot)
                        .anyMatch(kept -> before.containsKey(kept.file().path()));
    }

    private Optional<String> fault() throws InterruptedException {
        if (!damaged.isEmpty()) {
            return Optional.of("has damaged files at the target (" + damaged.size() + ", the first is "
                    + damaged.iterator().next() + ")");
        }
        Target here =
                new Target("local", settings.served().toString(), settings.password(), null, 0, RunOptions.PERSON);
        try {
            new Repository(here, name, settings.state().resolve("work")).run(List.of("check"), _ -> {});
            return Optional.empty();
        } catch (BackupException failed) {
            return Optional.of("fails 'restic check' at the target (" + failed.getMessage() + ")");
        }
    }

    private static Set<String> indexAndSnapshots(List<RepositoryFile> files) {
        return files.stream()
                .filter(file -> file.kind().equals("index") || file.kind().equals("snapshots"))
                .map(RepositoryFile::path)
                .collect(Collectors.toSet());
    }

    private List<Kept> send(List<RepositoryFile> files, Progress progress) throws IOException {
        damaged.clear();
        Map<Boolean, List<RepositoryFile>> byKnown =
                files.reversed().stream().collect(Collectors.partitioningBy(this::isKnown));
        long total = byKnown.get(false).stream().mapToLong(RepositoryFile::size).sum();
        AtomicLong done = new AtomicLong();
        List<Optional<Kept>> sent = Parallel.map(byKnown.get(false), file -> {
            Optional<Kept> kept = send(file);
            kept.ifPresent(it -> known.put(file.path(), it));
            progress.at("copying " + name, done.addAndGet(file.size()), total);
            return kept;
        });
        return Stream.concat(
                        byKnown.get(true).stream().map(file -> known.get(file.path())),
                        sent.stream().flatMap(Optional::stream))
                .toList();
    }

    private boolean isKnown(RepositoryFile file) {
        Kept kept = known.get(file.path());
        return kept != null
                && kept.compared()
                && !kept.lost()
                && kept.file().size() == file.size()
                && kept.file().arrivedMillis() == file.arrivedMillis();
    }

    /** Empty if it is gone, half written or damaged. */
    private Optional<Kept> send(RepositoryFile listed) throws IOException {
        Path path = settings.served().resolve(listed.path());
        boolean isConfig = listed.kind().equals("config");
        try {
            Content content = listed.size() > LARGEST_FILE ? null : Content.of(path);
            if (content != null && (isConfig || content.sha256().equals(listed.sha256()))) {
                return Optional.of(sender.send(
                        new RepositoryFile(
                                listed.path(),
                                content.size(),
                                listed.arrivedMillis(),
                                isConfig ? content.sha256() : null),
                        content,
                        versions));
            }
            Duration age = Duration.between(Files.getLastModifiedTime(path).toInstant(), Instant.now())
                    .abs();
            if (known.containsKey(listed.path()) || age.compareTo(STILL_WRITTEN) > 0) {
                damaged.add(listed.path());
            }
        } catch (IOException failed) {
            if (!Files.notExists(path)) {
                throw failed;
            }
        }
        return Optional.empty();
    }
}
