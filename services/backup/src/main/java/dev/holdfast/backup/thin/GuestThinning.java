package dev.holdfast.backup.thin;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.backup.thin.Thinned.Outcome;
import dev.holdfast.backup.thin.Thinned.Snapshot;
import dev.holdfast.core.guest.BackupKeep;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Thins one guest's repository. A run that is killed at any point loses no backup that stays, and the next one completes it. */
final class GuestThinning {

    /** Ids in one call of restic: 13 kB of arguments. */
    private static final int BATCH = 200;
    /** Bounds the time for which a repository is locked. The next run repacks more. */
    private static final long MOST_REPACKED_BYTES = 10L << 30;

    private final RepositoryFolder folder;
    private final Repository repository;
    private final Known known;
    private final Thinning.Settings settings;
    private final Reserve reserve;
    private final Consumer<String> progress;

    private List<Arrival> arrivals = List.of();
    private Map<String, RetentionDecision> fates = Map.of();
    private Listed listed = Listed.NOT_ASKED;
    private Instant now;

    /** Known is null if the log knows nothing of the guest. */
    GuestThinning(
            RepositoryFolder folder,
            Repository repository,
            Known known,
            Thinning.Settings settings,
            Reserve reserve,
            Consumer<String> progress) {
        this.folder = folder;
        this.repository = repository;
        this.known = known;
        this.settings = settings;
        this.reserve = reserve;
        this.progress = progress;
    }

    String name() {
        return folder.guest();
    }

    /** Whatever goes wrong is in the result. */
    Thinned run(Instant time) throws InterruptedException {
        now = time;
        try {
            arrivals = folder.snapshots();
            if (known == null || arrivals.stream().noneMatch(this::isKnown)) {
                return result(Outcome.LEFT_ALONE, "The log knows none of its backups.", any -> false, 0);
            }
            Ownership owner = Ownership.of(folder.path());
            try {
                return thin();
            } finally {
                owner.giveAll(folder.path());
            }
        } catch (BackupException | IOException failed) {
            Set<String> left = idsLeft();
            return result(Outcome.FAILED, reason(failed), each -> !left.contains(each.id()), 0);
        }
    }

    /** Costs no run of restic. Trouble is left for {@link #run} to tell. */
    boolean looksFree(Instant time) {
        try {
            folder.deleteDeadLocks(time);
            return !folder.isLocked();
        } catch (IOException unreadable) {
            return true;
        }
    }

    boolean hasWork() {
        return !toGo().isEmpty();
    }

    private Thinned thin() throws BackupException, IOException, InterruptedException {
        fates = ThinningRule.fates(arrivals, known, now);
        KeepMemory memory = new KeepMemory(settings.state().resolve("keep").resolve(folder.identity()));
        Optional<BackupKeep> longer = memory.longerThan(known.keep());
        if (longer.isPresent() && !settings.acceptShorter().contains(name())) {
            String reason =
                    "Its keep was " + KeepMemory.text(longer.get()) + " and is now " + KeepMemory.text(known.keep())
                            + ". Nothing was removed. If you made this change, run this once with --accept-shorter-keep "
                            + name();
            return result(Outcome.REFUSED, reason, any -> false, 0);
        }
        if (settings.check()) {
            list();
            return result(Outcome.CHECKED, "", this::isToGo, 0);
        }
        reserve.releaseIfFull();
        memory.remember(known.keep());
        if (!unlock()) {
            return result(Outcome.BUSY, "A backup holds its lock. The next run thins it.", any -> false, 0);
        }
        long before = folder.bytes();
        list();
        forget();
        prune();
        Set<String> left = idsLeft();
        return result(Outcome.THINNED, "", each -> !left.contains(each.id()), Math.max(0, before - folder.bytes()));
    }

    /** Removes the locks of runs that are over, and says whether none is left. restic knows which processes of this host have ended. */
    private boolean unlock() throws BackupException, IOException, InterruptedException {
        folder.deleteDeadLocks(now);
        if (folder.isLocked()) {
            repository.run(List.of("unlock"), _ -> {});
        }
        return !folder.isLocked();
    }

    /** The log does not know the snapshots of zvols. If it knows all snapshots, there are none. */
    private void list() throws BackupException, InterruptedException {
        if (!arrivals.stream().allMatch(this::isKnown)) {
            progress.accept("reading " + arrivals.size() + " snapshots");
            listed = new Listed(repository.snapshots(), known.backups().keySet());
        }
    }

    private void forget() throws BackupException, IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        for (Arrival each : toGo()) {
            if (!isKnown(each) && !listed.isReadable(each.id())) {
                folder.deleteSnapshot(each.id());
            } else {
                ids.add(each.id());
            }
        }
        ids.addAll(listed.zvolsOnlyOf(Set.copyOf(ids)));
        int done = 0;
        for (List<String> batch :
                ids.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            done += batch.size();
            progress.accept("removing snapshots, " + done + " of " + ids.size());
            repository.run(Stream.concat(Stream.of("forget"), batch.stream()).toList(), _ -> {});
        }
    }

    /** Runs also if nothing was removed: a killed backup or an earlier run may have left data that nothing uses. */
    private void prune() throws BackupException, IOException, InterruptedException {
        // Repacking writes new files before it deletes the old ones.
        long repack = Math.min(MOST_REPACKED_BYTES, reserve.spareBytes() / 2);
        progress.accept("freeing unused data");
        repository.run(List.of("prune", "--max-repack-size", Long.toString(repack)), line -> {
            if (line.startsWith("[") && !line.startsWith("[0:00]")) {
                progress.accept(line.strip());
            }
        });
    }

    private List<Arrival> toGo() {
        return shown().filter(this::isToGo).toList();
    }

    private boolean isToGo(Arrival snapshot) {
        return fate(snapshot) == RetentionDecision.REMOVE
                || (!isKnown(snapshot)
                        && settings.removeUnknown().contains(name())
                        && !ThinningRule.isRecent(snapshot, now));
    }

    private boolean isKnown(Arrival snapshot) {
        return known.backups().containsKey(snapshot.id());
    }

    private RetentionDecision fate(Arrival snapshot) {
        return fates.getOrDefault(snapshot.id(), RetentionDecision.UNKNOWN);
    }

    private Stream<Arrival> shown() {
        return arrivals.stream().filter(each -> !listed.isZvol(each.id())).sorted(Comparator.comparing(Arrival::at));
    }

    /** If the folder cannot be read, nothing counts as removed. */
    private Set<String> idsLeft() {
        List<Arrival> left;
        try {
            left = folder.snapshots();
        } catch (IOException unreadable) {
            left = arrivals;
        }
        return left.stream().map(Arrival::id).collect(Collectors.toSet());
    }

    private Thinned result(Outcome outcome, String reason, Predicate<Arrival> removed, long freed) {
        List<Snapshot> snapshots = shown().map(
                        each -> new Snapshot(each.id(), each.at(), fate(each), removed.test(each)))
                .toList();
        return new Thinned(name(), outcome, reason, snapshots, freed);
    }

    private static String reason(Exception failed) {
        return switch (failed) {
            case AccessDeniedException denied -> "No permission for " + denied.getFile() + ". Run this as root.";
            case NoSuchFileException missing -> missing.getFile() + " is missing.";
            default -> failed.getMessage();
        };
    }
}
