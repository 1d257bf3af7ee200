package dev.holdfast.backup.offsite;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.offsite.CopyState.Kept;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.remote.CopyLimits;
import dev.holdfast.backup.remote.CopyNote;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.thin.ServedNote;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of the copy. It may be killed at any step, and the last manifest stays valid.
 *
 * <ol>
 *   <li>Extend the locks of the last copy, whatever has become of the target, and before anything is listed.
 *   <li>Send the new files of each repository.
 *   <li>Write the manifest.
 *   <li>Unless there was trouble, remove what no copy has used for as long as copies are kept.
 *   <li>Tell the nodes, also of a failure.
 * </ol>
 */
public final class Copying {

    /**
     * What a run is to do.
     *
     * @param served the real path of the folder that the server serves
     * @param password of the backups, to check the repositories
     * @param state a folder outside the served one
     * @param acceptLoss repositories whose files may leave the copy although they were not thinned
     */
    public record Settings(Path served, String password, CopyPlace place, Path state, Set<String> acceptLoss) {

        @Override
        public String toString() {
            return served.toString();
        }
    }

    /**
     * What a run has done.
     *
     * @param copy null if it made none
     * @param troubles each is a sentence without its full stop
     */
    public record Result(Manifest.Summary copy, long sentBytes, int removed, List<String> troubles) {}

    /** After so many, a run gives up on other locks, or on other new repositories. */
    private static final int MOST_FAILURES = 100;

    private final Settings settings;
    private final Instant now;
    private final Progress progress;
    private final Consumer<String> warnings;
    private final List<String> troubles = new ArrayList<>();

    /** The newest copy, as far as this run knows it yet. */
    private OffsiteCopy newest;

    private Manifest.Summary made;
    private long sentBytes;
    private int removed;

    public Copying(Settings settings, Instant now, Progress progress, Consumer<String> warnings) {
        this.settings = settings;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
        this.progress = progress;
        this.warnings = warnings;
    }

    /** @throws IOException if another run is under way, or the nodes cannot be told */
    public Result run() throws IOException, InterruptedException {
        FileTree.createPrivate(settings.state());
        try (FileChannel lock = FileChannel.open(
                settings.state().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("another copy is under way. Wait until it has ended");
            }
            newest = noted();
            try (CopyStore store = CopyStore.of(settings.place(), warnings)) {
                copy(store);
            } catch (IOException failed) {
                troubles.addFirst(Failure.describe(failed));
            }
            String more = troubles.size() > 1 ? " (and " + (troubles.size() - 1) + " more)" : "";
            note(troubles.isEmpty() ? null : troubles.getFirst() + more);
            return new Result(made, sentBytes, removed, List.copyOf(troubles));
        }
    }

    private void copy(CopyStore store) throws IOException, InterruptedException {
        Path file =
                settings.state().resolve(Content.of(store.identity()).sha256().substring(0, 16) + ".json");
        int most = settings.place().limits().files();
        Sender sender = new Sender(store, now, settings.place().keep());
        CopyState last = CopyState.read(file).orElse(null);
        if (last == null) {
            last = CopyState.of(new Manifests(store, most, warnings).newest(Instant.MAX), store);
        }
        last = extended(last, sender);
        last.write(file);
        progress.at("listing the copy", 0, 0);
        ObjectVersions listed = ObjectVersions.list(store, last, most);
        last = withoutLost(last, listed);
        last.write(file);
        if (last.manifest() != null) {
            newest = facts(last, newest.lockedUntil() != null);
        }
        // After the locks, because a full bucket takes no test file.
        LockCheck check = LockCheck.of(store, Instant.now());
        Optional.ofNullable(check.trouble()).ifPresent(troubles::add);
        if (last.manifest() != null) {
            newest = facts(last, check.isLocked());
        }

        List<Kept> files = send(last, sender, listed);
        List<RepositoryFile> names = files.stream().map(Kept::file).toList();
        Manifest.Summary summary =
                Manifest.summary(names, now, check.isLocked() ? CopyState.lockedUntil(files.stream()) : null);
        Content text = Manifest.text(summary, names);
        Kept manifest = sender.send(
                new RepositoryFile(Layout.named(Layout.MANIFESTS, now), text.size(), 0, null), text, listed);
        CopyState next = new CopyState(now.toEpochMilli(), manifest, files, new HashMap<>());
        List<Stored> due = retire(listed, last, next, sender.until());
        next.write(file);
        made = summary.with(text.sha256());
        sentBytes = sender.sentBytes();
        newest = facts(next, check.isLocked());

        if (troubles.isEmpty()) {
            remove(store, due);
        }
        // After the removal, which makes room.
        if (listed.leftOut() > 0) {
            troubles.add(settings.place() + " holds " + listed.leftOut()
                    + " more files than fit in memory, so these are not removed."
                    + " If they are not yours, change the key. " + Layout.MORE_MEMORY);
        }
    }

    /** A failure keeps neither the other locks from being extended, nor the extended ones from being recorded. */
    private CopyState extended(CopyState last, Sender sender) throws IOException {
        progress.at("extending locks", 0, 0);
        List<IOException> failures = new CopyOnWriteArrayList<>();
        Parallel.Step<Kept, Kept> extend = kept -> {
            try {
                return failures.size() < MOST_FAILURES ? sender.extend(kept) : kept;
            } catch (IOException failed) {
                failures.add(failed);
                return kept;
            }
        };
        Kept manifest = last.manifest() == null ? null : extend.apply(last.manifest());
        List<Kept> files = Parallel.map(last.files(), extend);
        failures.stream().limit(1).map(Failure::describe).forEach(troubles::add);
        return new CopyState(last.atMillis(), manifest, files, last.unused());
    }

    /** What the store has lost is sent again. */
    private CopyState withoutLost(CopyState last, ObjectVersions listed) {
        List<Kept> left = last.files().stream().filter(listed::has).toList();
        if (left.size() < last.files().size()) {
            warnings.accept("Warning: " + (last.files().size() - left.size()) + " files of the last copy are gone from "
                    + settings.place() + ". Find out who removed them.");
        }
        Kept manifest = last.manifest() != null && listed.has(last.manifest()) ? last.manifest() : null;
        return new CopyState(last.atMillis(), manifest, left, last.unused());
    }

    private List<Kept> send(CopyState last, Sender sender, ObjectVersions listed)
            throws IOException, InterruptedException {
        Map<String, List<Kept>> before = last.files().stream()
                .collect(Collectors.groupingBy(kept -> kept.file().repository()));
        CopyLimits limits = settings.place().limits();
        Set<String> names;
        try (Stream<Path> folders = Files.list(settings.served())) {
            names = folders.filter(folder -> Files.exists(folder.resolve("config")))
                    .map(folder -> folder.getFileName().toString())
                    .filter(Layout::isRepository)
                    .limit(limits.files())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        if (names.isEmpty()) {
            throw new IOException(settings.served()
                    + " holds no backups, so the copy stays as it is. Check that its disk is mounted");
        }
        if (isBeingFetched()) {
            throw new IOException(settings.served() + " holds " + Fetching.INCOMPLETE
                    + ", so the copy stays as it is. Finish the fetch first");
        }
        names.addAll(before.keySet());
        settings.acceptLoss().stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> troubles.add(
                        "--accept-loss " + name + ": there is no such guest. There are: " + String.join(", ", names)));
        long lastBytes =
                last.files().stream().mapToLong(kept -> kept.file().size()).sum();
        long growth = last.files().isEmpty() ? Long.MAX_VALUE : Math.max(limits.growthBytes(), lastBytes / 2);
        int spareFiles = Math.max(0, limits.files() - last.files().size());
        int refused = 0;
        List<Kept> files = new ArrayList<>();
        // New repositories come last, so that junk takes no room from the known ones.
        for (String name : names.stream()
                .sorted(Comparator.comparing(name -> !before.containsKey(name)))
                .toList()) {
            List<Kept> own = before.getOrDefault(name, List.of());
            RepositoryCopy.Room room =
                    new RepositoryCopy.Room(spareFiles + own.size(), Math.max(0, growth - sender.sentBytes()));
            RepositoryCopy.Result result = new RepositoryCopy(name, own, settings, sender, listed).run(room, progress);
            files.addAll(result.files());
            spareFiles = Math.max(0, room.files() - result.files().size());
            Optional.ofNullable(result.trouble()).ifPresent(troubles::add);
            if (own.isEmpty() && result.files().isEmpty() && ++refused == MOST_FAILURES) {
                troubles.add(MOST_FAILURES + " new folders were refused, so no other new guest is copied. Remove them");
                break;
            }
        }
        if (files.isEmpty() && !troubles.isEmpty()) {
            throw new IOException("no repository can be copied");
        }
        return files;
    }

    /** A node can make a folder or a file of that name too, but these belong to the server's user. */
    private boolean isBeingFetched() throws IOException {
        Path mark = settings.served().resolve(Fetching.INCOMPLETE);
        return Files.isRegularFile(mark, LinkOption.NOFOLLOW_LINKS)
                && Files.getOwner(mark).equals(Files.getOwner(settings.state().resolve("lock")));
    }

    /** Enters in the next state when each version that it does not use may go. Returns those that may go now. */
    private List<Stored> retire(ObjectVersions listed, CopyState last, CopyState next, Instant until) {
        Set<String> inUse = next.inUse().map(Kept::id).collect(Collectors.toSet());
        List<Stored> unused =
                listed.all().filter(stored -> !inUse.contains(stored.id())).toList();
        unused.forEach(stored ->
                next.unused().put(stored.id(), last.unused().getOrDefault(stored.id(), until.toEpochMilli())));
        long hidden = unused.stream()
                .filter(stored -> stored.isMarker() && !last.unused().containsKey(stored.id()))
                .count();
        if (hidden > 0) {
            warnings.accept("Warning: somebody has tried to delete " + hidden + " files in " + settings.place()
                    + ". Change the key.");
        }
        return unused.stream()
                .filter(stored -> next.unused().get(stored.id()) < now.toEpochMilli())
                .toList();
    }

    /** Manifests go first, so that none is listed without its files. */
    private void remove(CopyStore store, List<Stored> due) throws IOException {
        progress.at("removing old files", 0, 0);
        Map<Boolean, List<Stored>> byKind = due.stream()
                .collect(Collectors.partitioningBy(stored -> stored.path().startsWith(Layout.MANIFESTS)));
        for (List<Stored> some : List.of(byKind.get(true), byKind.get(false))) {
            removed += Collections.frequency(
                    Parallel.map(some, stored -> store.delete(stored.path(), stored.version())), true);
        }
        if (removed < due.size()) {
            warnings.accept("Warning: the bucket refuses to remove " + (due.size() - removed)
                    + " old files. They may have a longer lock. The next run tries again.");
        }
    }

    private OffsiteCopy facts(CopyState state, boolean isLocked) {
        return new OffsiteCopy(
                Instant.ofEpochMilli(state.atMillis()),
                isLocked ? CopyState.lockedUntil(state.inUse()) : null,
                null,
                now);
    }

    /** Without a note, a first copy that is killed each time would never be missed. */
    private OffsiteCopy noted() throws IOException {
        Path note = settings.served().resolve(CopyNote.FOLDER).resolve("config");
        if (Files.isRegularFile(note, LinkOption.NOFOLLOW_LINKS)) {
            try (InputStream in = Files.newInputStream(note)) {
                return CopyNote.read(in.readNBytes(CopyNote.BYTES), now);
            }
        }
        newest = new OffsiteCopy(null, null, null, now);
        try {
            note("the first copy is not finished");
        } catch (IOException unwritable) {
            // The locks are extended all the same. The note at the end of the run reports this.
        }
        return newest;
    }

    private void note(String trouble) throws IOException {
        String text = CopyNote.text(
                new OffsiteCopy(newest.at(), newest.lockedUntil(), trouble, now), made == null ? null : made.sha256());
        ServedNote.write(settings.served(), CopyNote.FOLDER, text, CopyNote.BYTES);
    }
}
