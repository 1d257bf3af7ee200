package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetStore;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.backup.restic.ResticSnapshot;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure.Kind;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The backups of one guest at one target. Each method ends soon when the thread is interrupted. */
public final class Archive implements BackupSource {

    /**
     * A backup as the repository lists it. Whoever may add a backup can forge these times.
     *
     * @param incomplete whether its snapshot lacked files of the volume
     */
    public record Listed(String id, Instant at, Instant dataAt, boolean incomplete) {
        /** A complete one. */
        public Listed(String id, Instant at, Instant dataAt) {
            this(id, at, dataAt, false);
        }
    }

    /**
     * What a backup says of itself.
     *
     * @param cluster the name of the cluster that made it
     * @param clusterId that cluster's id
     * @param nodeAddresses addresses of that cluster's nodes, by name
     * @param room bytes that a restore needs at its peak
     */
    public record Contents(
            String id,
            GuestSpec spec,
            String cluster,
            String clusterId,
            Map<String, String> nodeAddresses,
            Instant dataAt,
            long files,
            long bytes,
            long room) {}

    /**
     * What is to be backed up beside the files.
     *
     * @param parent id of the newest backup that the log knows here; null if it knows none, and only then a repository may be made
     * @param thorough read also files that look unchanged
     */
    public record Job(
            GuestSpec spec,
            String cluster,
            String clusterId,
            Map<String, String> nodeAddresses,
            String node,
            Instant dataAt,
            String parent,
            boolean thorough) {}

    /** A name in a backup, as the guest saw it. The kind is file, folder, link or other. */
    public record Entry(String path, String kind, long bytes, int mode, Instant modified) {}

    /** A snapshot that holds less than its description says. */
    private static final class Incomplete extends SnapshotDamaged {
        Incomplete(String message) {
            super(message);
        }
    }

    private final Target target;
    private final String guest;
    private final Path work;
    private final Repository repository;
    /** Of the snapshots that were found complete. A snapshot never changes. */
    private final Map<String, Description> opened = new ConcurrentHashMap<>();

    /** The work folder is as for {@link Repository}. */
    public Archive(Target target, String guest, Path work) {
        this.target = target;
        this.guest = guest;
        this.work = work.toAbsolutePath();
        this.repository = new Repository(target, guest, work);
    }

    /** Backs the source up, which stays open. One at a time for a guest: it removes the locks of earlier ones. */
    public Backup make(ReadableSnapshot source, Job job, Progress progress)
            throws BackupException, InterruptedException {
        long began = System.nanoTime();
        String engine = Repository.engine();
        if (job.parent() == null) {
            new Catalogue(target, work).admit(guest);
        }
        AtomicBoolean isFirst = new AtomicBoolean(true);
        AtomicBoolean hasParent = new AtomicBoolean();
        TargetStore.of(target).list(guest, "snapshots", (id, _) -> {
            isFirst.set(false);
            hasParent.compareAndSet(false, id.equals(job.parent()));
        });
        // restic fails on a parent that was thinned out.
        String parent = hasParent.get() && !job.thorough() ? job.parent() : null;
        repository.removeSharedLocks();
        try {
            BackupJob.Made made = new BackupJob(repository, guest, source, job, progress)
                    .run(work.resolve("making").resolve(guest), parent);
            Repository.Summary summary = made.summary();
            return new Backup(
                    summary.id(),
                    target.name(),
                    job.node(),
                    source.snapshot().snapshot(),
                    job.dataAt(),
                    Instant.now().truncatedTo(ChronoUnit.MILLIS),
                    made.description().files(),
                    made.description().bytes(),
                    summary.added(),
                    isFirst.get(),
                    Duration.ofNanos(System.nanoTime() - began).truncatedTo(ChronoUnit.MILLIS),
                    engine,
                    summary.remarks(),
                    source.snapshot().leftOut());
        } catch (IOException unreadable) {
            endIfInterrupted();
            throw BackupJob.unreadable(guest, describe(unreadable));
        }
    }

    /** Oldest first. What a failed run has left is not listed; if that run could not even say so, {@link #open} refuses it. */
    @Override
    public List<Listed> list() throws BackupException, InterruptedException {
        List<ResticSnapshot> all = repository.snapshots();
        Set<String> failed = all.stream()
                .filter(snapshot -> snapshot.tags().contains(Tags.FAILED))
                .flatMap(note -> Tags.values(note, Tags.RUN).stream())
                .collect(Collectors.toSet());
        List<Listed> listed = new ArrayList<>();
        for (ResticSnapshot snapshot : all) {
            boolean doubtful = Tags.values(snapshot, Tags.RUN).stream().anyMatch(failed::contains);
            if (Tags.isBackup(snapshot) && (!doubtful || !isIncomplete(snapshot.id(), all))) {
                listed.add(new Listed(
                        snapshot.id(),
                        snapshot.time(),
                        Tags.dataAt(snapshot),
                        snapshot.tags().contains(Tags.LEFT_OUT)));
            }
        }
        return listed;
    }

    /** The backup whose id begins so; the newest complete one for null. */
    @Override
    public Contents open(String id) throws BackupException, InterruptedException {
        List<ResticSnapshot> all = repository.snapshots();
        String chosen = id == null ? newest(all) : find(id, all);
        try {
            Description description = description(chosen, all);
            return new Contents(
                    chosen,
                    description.spec(),
                    description.cluster(),
                    description.clusterId(),
                    description.nodeAddresses(),
                    description.dataAt(),
                    description.files(),
                    description.bytes(),
                    description.room());
        } catch (SnapshotDamaged damaged) {
            throw failure(chosen, damaged);
        }
    }

    /**
     * Checks the room, then fills an empty folder with the guest's files; the folder gets the owner and mode of the volume's top. Only
     * a normal return means that it is whole and durable. A zvol becomes the image file {@code NAME.zvol}.
     */
    @Override
    public void restore(Contents backup, Path folder, Progress progress) throws BackupException, InterruptedException {
        try {
            new Restoring(repository, backup.id(), description(backup), progress).into(folder);
        } catch (IOException failed) {
            throw failure(backup.id(), failed);
        }
    }

    /** What is in that folder of the backup, or that one name. Paths begin at the top of the volume, without a slash. */
    public void entries(Contents backup, String path, boolean recursive, Consumer<Entry> each)
            throws BackupException, InterruptedException {
        VolumePath wanted = VolumePath.of(path);
        browse(backup, work, browsing -> browsing.entries(wanted, recursive, each));
    }

    /** Writes one regular file to a new file, with its holes. It follows no link. */
    public void get(Contents backup, String path, Path to, Progress progress)
            throws BackupException, InterruptedException {
        VolumePath wanted = VolumePath.of(path);
        browse(backup, to.toAbsolutePath().getParent(), browsing -> browsing.get(wanted, to, progress));
    }

    private interface Look {
        void at(Browsing browsing) throws IOException, BackupException, InterruptedException;
    }

    private void browse(Contents backup, Path room, Look look) throws BackupException, InterruptedException {
        try {
            Description description = description(backup);
            Path scratch = Files.createTempDirectory(room, ".fetching-").toRealPath();
            try {
                look.at(new Browsing(repository, backup.id(), description, scratch));
            } finally {
                FileTree.delete(scratch);
            }
        } catch (IOException failed) {
            throw failure(backup.id(), failed);
        }
    }

    private String newest(List<ResticSnapshot> all) throws BackupException, InterruptedException {
        for (ResticSnapshot snapshot : all.reversed()) {
            if (Tags.isBackup(snapshot) && !isIncomplete(snapshot.id(), all)) {
                return snapshot.id();
            }
        }
        throw new BackupException(Kind.OTHER, "Target " + target.name() + " has no complete backup of " + guest + ".");
    }

    private String find(String id, List<ResticSnapshot> all) throws BackupException {
        String start = id.toLowerCase(Locale.ROOT);
        List<String> found = all.stream()
                .filter(Tags::isBackup)
                .map(ResticSnapshot::id)
                .filter(each -> each.startsWith(start))
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw new BackupException(
                Kind.OTHER,
                found.isEmpty()
                        ? "Target %s has no backup '%s' of %s. List them with: holdfast backup list %s"
                                .formatted(target.name(), id, guest, guest)
                        : "%d backups of %s begin with '%s'. Give more digits.".formatted(found.size(), guest, id));
    }

    /** Other damage is not passed over: whoever opens the backup hears of it. */
    private boolean isIncomplete(String id, List<ResticSnapshot> all) throws BackupException, InterruptedException {
        try {
            description(id, all);
            return false;
        } catch (SnapshotDamaged damaged) {
            return damaged instanceof Incomplete;
        }
    }

    private Description description(Contents backup) throws SnapshotDamaged, BackupException, InterruptedException {
        Description known = opened.get(backup.id());
        return known != null ? known : description(backup.id(), repository.snapshots());
    }

    private Description description(String id, List<ResticSnapshot> all)
            throws SnapshotDamaged, BackupException, InterruptedException {
        if (opened.containsKey(id)) {
            return opened.get(id);
        }
        Survey survey = Survey.of(repository, id);
        survey.requireSafe();
        if (!survey.hasDescription()) {
            throw new Incomplete("it has no " + Description.FILE);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        repository.dump(id, "/" + Description.FILE, bytes);
        Description description = Description.decode(bytes.toByteArray());
        Optional<String> difference = survey.difference(description);
        if (difference.isPresent()) {
            throw new Incomplete(difference.get());
        }
        for (Description.Device device : description.devices()) {
            if (all.stream().noneMatch(snapshot -> snapshot.id().startsWith(device.snapshot()))) {
                throw new SnapshotDamaged("the snapshot of " + device.file() + " is gone");
            }
        }
        opened.put(id, description);
        return description;
    }

    private BackupException failure(String id, IOException failed) throws InterruptedException {
        endIfInterrupted();
        String backup = Backup.shortId(id) + " of " + guest;
        if (failed instanceof SnapshotDamaged) {
            String state = failed instanceof Incomplete ? "incomplete" : "damaged";
            return new BackupException(
                    Kind.DAMAGED, "Backup " + backup + " is " + state + ": " + describe(failed) + ". Use another one.");
        }
        return new BackupException(
                Kind.OTHER, "Cannot write the files of backup " + backup + ": " + describe(failed) + ".");
    }

    static String describe(IOException failure) {
        return failure instanceof FileAlreadyExistsException there
                ? "'" + there.getFile() + "' exists"
                : Failure.describe(failure);
    }

    private static void endIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
