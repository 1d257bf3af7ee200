package dev.holdfast.backup.restic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetStore;
import dev.holdfast.backup.remote.TargetTrouble;
import dev.holdfast.core.backup.BackupFailure.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One restic repository. Each method ends its restic when the thread is interrupted, and when the limits in the target's
 * {@link RunOptions} are reached. Writers, streams and consumers are called on another thread.
 */
public final class Repository {

    /** What a run of {@code restic backup} counted. The id has 64 hex digits. Added bytes are those that the repository grew by. */
    public record Summary(String id, long files, long bytes, long added, String remarks) {}

    /** Writes a stream; it throws if the stream is not whole. */
    @FunctionalInterface
    public interface Writer {
        void writeTo(OutputStream stream) throws IOException;
    }

    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]*");
    /** The list of snapshots is one line; this is enough for some 100,000. */
    private static final int MOST_LINE_BYTES = 64 << 20;
    /** For what a node reads in its own process. */
    private static final int MOST_SHORT_LINE_BYTES = 64 * 1024;

    private static final int MOST_INDEX_FILES = 100_000;

    private final Target target;
    private final String name;
    private final WorkFolder work;
    private final Restic restic;

    /**
     * The repository of that name below the target's address.
     *
     * @param work a folder for restic's cache and for files with secrets; it is made with mode 700
     */
    public Repository(Target target, String name, Path work) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a guest");
        }
        this.target = target;
        this.name = name;
        this.work = new WorkFolder(work);
        this.restic = new Restic(target, name, this.work);
    }

    /** As {@code restic 0.14.0}. */
    public static String engine() throws BackupException, InterruptedException {
        return Launcher.version(RunOptions.NODE);
    }

    public void init() throws BackupException, InterruptedException {
        run(List.of("init"), _ -> {});
    }

    /** Oldest first. */
    public List<ResticSnapshot> snapshots() throws BackupException, InterruptedException {
        List<String> lines = new ArrayList<>();
        run(List.of("snapshots", "--json"), lines::add);
        try {
            String list = lines.stream()
                    .filter(line -> line.startsWith("[") || line.equals("null"))
                    .findFirst()
                    .orElseThrow(IOException::new);
            return new ObjectMapper()
                    .readTree(list)
                    .valueStream()
                    .map(Repository::snapshot)
                    .sorted(Comparator.comparing(ResticSnapshot::time).thenComparing(ResticSnapshot::id))
                    .toList();
        } catch (IOException unreadable) {
            throw new TargetTrouble(target).damaged(name, "its list of snapshots is malformed or larger than 64 MiB");
        }
    }

    /** Whether a snapshot has that host and that tag. It reads only the start of restic's answer. */
    public boolean hasSnapshot(String host, String tag) throws BackupException, InterruptedException {
        AtomicBoolean found = new AtomicBoolean();
        List<String> arguments = List.of("snapshots", "--json", "--host=" + host, "--tag=" + tag);
        restic.call(Call.of(arguments, new Lines(2, start -> found.compareAndSet(false, start.equals("[{")))));
        return found.get();
    }

    /** Removes the locks that backups have left, on whatever host. Only who knows that no other backup runs may call this. */
    public void removeSharedLocks() throws BackupException, InterruptedException {
        SharedLocks.remove(target, name, work);
    }

    /** Runs {@code restic backup} with these flags and paths in that directory. The caller compares the counts. */
    public Summary backup(Path directory, List<String> arguments, Progress progress)
            throws BackupException, InterruptedException {
        if (!Files.isDirectory(directory)) {
            throw Diagnosis.unreadSource(directory + " is not there");
        }
        return backup(directory, arguments, null, new BackupOutput(progress, 0));
    }

    /** Backs a stream up as one file. It fails unless the writer ends well and restic has counted that length. */
    public Summary backupStream(String file, List<String> flags, long length, Writer writer, Progress progress)
            throws BackupException, InterruptedException {
        List<String> arguments = joined(List.of("--stdin", "--stdin-filename=" + file), flags);
        Summary summary = backup(null, arguments, new Feed(writer, length), new BackupOutput(progress, length));
        if (summary.bytes() != length) {
            throw Diagnosis.unreadSource("restic counted " + summary.bytes() + " bytes instead of " + length);
        }
        return summary;
    }

    /** Runs {@code restic restore} with these further flags. The expected bytes are for the progress. */
    public void restore(String id, Path folder, List<String> flags, long expectedBytes, Progress progress)
            throws BackupException, InterruptedException {
        List<String> arguments =
                joined(joined(List.of("restore", "--target=" + folder.toAbsolutePath()), flags), List.of("--", id));
        long most = expectedBytes > 0 ? expectedBytes : Long.MAX_VALUE;
        AtomicLong done = new AtomicLong();
        LongConsumer written = bytes ->
                progress.at("restoring", done.accumulateAndGet(Math.min(bytes, most), Math::max), expectedBytes);
        read(new Call(arguments, null, null, OutputStream.nullOutputStream(), () -> 0, written));
        written.accept(expectedBytes);
    }

    /** Runs {@code restic dump} for one file. The stream is flushed, not closed. */
    public void dump(String id, String path, OutputStream to) throws BackupException, InterruptedException {
        read(Call.of(List.of("dump", "--", id, path), to));
    }

    /**
     * Runs any other command, as {@code ls}, {@code forget}, {@code prune}, {@code check} or {@code unlock}, and hands on its lines. The
     * command's name comes first. An exception of the consumer ends restic and is thrown here.
     */
    public void run(List<String> arguments, Consumer<String> lines) throws BackupException, InterruptedException {
        restic.call(Call.of(arguments, new Lines(MOST_LINE_BYTES, lines)));
    }

    /** Takes a shared lock and gives it back, which writes to the target and leaves nothing there. */
    public void tryLocking() throws BackupException, InterruptedException {
        run(List.of("key", "list"), _ -> {});
    }

    /** Without a lock, thinning may move data while it is read. That looks like damage, but it replaces the index too. */
    private void read(Call call) throws BackupException, InterruptedException {
        TargetStore store = TargetStore.of(target);
        Set<String> index = index(store);
        try {
            restic.call(call);
        } catch (BackupException failed) {
            if (failed.kind() == Kind.DAMAGED && !index(store).containsAll(index)) {
                throw new TargetTrouble(target)
                        .of(Kind.OTHER, "was thinned out while " + name + " was read. Try again");
            }
            throw failed;
        }
    }

    private Set<String> index(TargetStore store) throws BackupException, InterruptedException {
        return store.ids(name, "index", _ -> true, MOST_INDEX_FILES);
    }

    /** Before 0.17, restic's summary has a short id and the added bytes before compression. The target's lists have what is missing. */
    private Summary backup(Path directory, List<String> arguments, Feed feed, BackupOutput output)
            throws BackupException, InterruptedException {
        boolean isOld = Launcher.version(target.options()).matches("restic 0\\.1[0-6]\\..*");
        TargetStore store = isOld ? TargetStore.of(target) : null;
        long before = isOld ? dataBytes(store) : 0;
        List<String> all = joined(List.of("backup", "--json"), arguments);
        Lines lines = new Lines(MOST_SHORT_LINE_BYTES, output);
        List<String> remarks = restic.call(new Call(all, directory, feed, lines, output::count, _ -> {}));
        JsonNode summary = output.summary()
                .filter(found -> found.hasNonNull("snapshot_id"))
                .orElseThrow(this::noSnapshot);
        String id = summary.path("snapshot_id").asText();
        return new Summary(
                isOld ? wholeId(store, id) : id,
                summary.path("total_files_processed").asLong(),
                summary.path("total_bytes_processed").asLong(),
                isOld
                        ? Math.max(0, dataBytes(store) - before)
                        : summary.path("data_added_packed").asLong(),
                String.join("\n", remarks));
    }

    private String wholeId(TargetStore store, String start) throws BackupException, InterruptedException {
        return store.ids(name, "snapshots", TargetStore.IS_ID.and(id -> id.startsWith(start)), 1).stream()
                .findFirst()
                .orElseThrow(this::noSnapshot);
    }

    private long dataBytes(TargetStore store) throws BackupException, InterruptedException {
        AtomicLong bytes = new AtomicLong();
        store.list(name, "data", (_, size) -> bytes.addAndGet(size));
        return bytes.get();
    }

    private BackupException noSnapshot() {
        return new TargetTrouble(target)
                .of(Kind.OTHER, "has no new snapshot of " + name + ", though restic ended well. Back up again");
    }

    private static ResticSnapshot snapshot(JsonNode listed) {
        return new ResticSnapshot(
                listed.path("id").asText(),
                time(listed.path("time").asText()),
                listed.path("hostname").asText(),
                listed.path("tags").valueStream().map(JsonNode::asText).toList());
    }

    /** A time that restic printed, or else the epoch: one entry with a strange time must not hide the others. */
    public static Instant time(String text) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException strange) {
            return Instant.EPOCH;
        }
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
