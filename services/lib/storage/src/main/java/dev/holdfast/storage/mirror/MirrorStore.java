package dev.holdfast.storage.mirror;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.volume.TrackedDisks;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What this node keeps as the mirror of one volume; see the package's description. */
public record MirrorStore(VolumeDriver driver, String volume) {
    /** Beside the volumes; no guest can have that name. */
    public static final String FOLDER = ".mirror";

    private static final String MIGRATION = "migration";
    private static final String REPLAYED = "replayed";
    private static final Pattern LOG = Pattern.compile("(\\d{1,18})-(\\d{1,18})");

    public boolean exists() {
        return Files.exists(folder());
    }

    public WriteLog begin(long epoch, long generation) throws IOException {
        return prepare(epoch, generation).open();
    }

    /** Rule M5: a generation has one connection, so its log begins once. */
    public WriteLogPlace prepare(long epoch, long generation) throws IOException {
        driver.prepareMirrors();
        Durable.createDirectory(folder());
        Files.createDirectory(log(epoch, generation));
        Durable.sync(folder());
        return new WriteLogPlace(
                log(epoch, generation).toString(), driver.mirrors().toString(), driver.isAtomic());
    }

    /** Reads what that generation adds to a snapshot of its run. */
    public WriteLogReader reader(long generation, Snapshot snapshot) {
        return new WriteLogReader(log(snapshot.epoch(), generation), snapshot.sequence());
    }

    /** Completes the live volume that the promotion of that epoch has made, once. It can run again after a cut. */
    public void complete(Mirror mirror, Snapshot promoted, long epoch) throws IOException {
        Path log = log(mirror.epoch(), mirror.generation());
        Path applied = log.resolve("applied-" + epoch);
        // A snapshot of a later run holds all of this one, and has replaced its log.
        if (Files.exists(applied) || promoted.epoch() > mirror.epoch()) {
            return;
        }
        if (!Files.isDirectory(log) || WriteLog.segments(log).isEmpty() || !promoted.isAtLeast(mirror.base())) {
            throw new Change.Damaged(log + " is missing");
        }
        // A snapshot whose cut never came is newer than every acknowledged write.
        if (promoted.epoch() == mirror.epoch()
                && promoted.sequence() <= WriteLog.segments(log).last()) {
            LogRoom.requireToReplay(log, reader(mirror.generation(), promoted), driver.livePath(volume));
            note(REPLAYED, epoch);
            try (VolumeWriter writer = new VolumeWriter(driver.livePath(volume))) {
                reader(mirror.generation(), promoted).replay(writer);
                writer.sync();
                noteWritten(promoted, writer.written());
            }
        }
        Durable.replace(applied, new byte[0]);
    }

    /**
     * If that mirror has completed the volume of the earlier promotion, it counts as replayed for the later one too. A second replay
     * could overwrite what a person has mended, or fail on a log that has rotted since.
     */
    public boolean passOn(Mirror mirror, long earlier, long later) throws IOException {
        Path log = log(mirror.epoch(), mirror.generation());
        Path applied = log.resolve("applied-" + earlier);
        if (Files.notExists(applied)) {
            return false;
        }
        if (noted(REPLAYED) >= earlier) {
            note(REPLAYED, later);
        }
        for (Path file : children(log)) {
            if (file.getFileName().toString().startsWith("applied-") && !file.equals(applied)) {
                Files.delete(file);
            }
        }
        Durable.replace(log.resolve("applied-" + later), new byte[0]);
        return true;
    }

    /**
     * Whether that mirror took a write after the snapshot had arrived here, so that the snapshot holds no write that the log lacks. An
     * arrival {@link #trim trims} the log, which sets the time of its folder.
     */
    public boolean tookWritesAfter(Mirror mirror, Snapshot snapshot) throws IOException {
        Path log = log(mirror.epoch(), mirror.generation());
        if (children(log).stream()
                .anyMatch(file -> file.getFileName().toString().startsWith("applied-"))) {
            // A replay has set that time since, and was judged before.
            return true;
        }
        TreeSet<Long> segments = Files.isDirectory(log) ? WriteLog.segments(log) : new TreeSet<>();
        if (segments.isEmpty() || segments.last() < snapshot.sequence()) {
            return false;
        }
        return segments.last() > snapshot.sequence()
                || segments.size() == 1
                        && Files.getLastModifiedTime(log.resolve(segments.last().toString()))
                                        .compareTo(Files.getLastModifiedTime(log))
                                > 0;
    }

    /** The most room that a promotion needs to replay a log. */
    public long roomToReplay() {
        return LogRoom.toReplay(folder());
    }

    /** Whether the promotion of that epoch has replayed a log. */
    public boolean wasApplied(long epoch) throws IOException {
        return children(folder()).stream().anyMatch(log -> Files.exists(log.resolve("applied-" + epoch)));
    }

    /** Tells the driver in which blocks the live volume, which nobody writes to now, differs from that snapshot. */
    public void noteWritten(Snapshot snapshot, Map<String, BitSet> written) throws IOException {
        for (var disk : written.entrySet()) {
            driver.machineStopped(
                    volume,
                    disk.getKey(),
                    Map.of(TrackedDisks.markOf(snapshot.epoch(), snapshot.sequence()), disk.getValue()));
        }
    }

    /** Deletes the segments that a replica here has replaced. The last one stays, and shows how far the log went. */
    public void trim(Snapshot stored) throws IOException {
        for (Path log : children(folder())) {
            if (log.getFileName().toString().startsWith(stored.epoch() + "-")) {
                TreeSet<Long> segments = WriteLog.segments(log);
                segments.pollLast();
                for (long replaced : segments.headSet(stored.sequence())) {
                    Files.deleteIfExists(log.resolve(Long.toString(replaced)));
                }
            }
        }
    }

    /** Deletes the logs that a newer copy has replaced (rule R12), except open generations. */
    public void tidy(String node, GuestState guest, List<Long> open) throws IOException {
        deleteClosed(open, log -> CopyRule.mayDelete(log, node, guest));
    }

    /**
     * Makes room for a replica: deletes the logs that no promotion can name, except open generations. The sender of that replica
     * holds the newer copy that rule R12 asks for.
     */
    public void deleteNeverReplayed(GuestState guest, List<Long> open) throws IOException {
        deleteClosed(open, log -> CopyRule.isNeverReplayed(log, guest));
    }

    private void deleteClosed(List<Long> open, Predicate<CopyRule.WriteLog> mayGo) throws IOException {
        for (Path log : children(folder())) {
            Matcher name = LOG.matcher(log.getFileName().toString());
            if (name.matches() && !open.contains(Long.valueOf(name.group(2)))) {
                TreeSet<Long> cuts = WriteLog.segments(log);
                CopyRule.WriteLog closed = new CopyRule.WriteLog(
                        Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), cuts.isEmpty() ? 0 : cuts.last());
                if (mayGo.test(closed)) {
                    discard(log);
                }
            }
        }
    }

    /** Deletes what runs below that epoch have left. */
    public void deleteBelow(long epoch) throws IOException {
        for (Path log : children(folder())) {
            Matcher name = LOG.matcher(log.getFileName().toString());
            if (name.matches() && Long.parseLong(name.group(1)) < epoch) {
                discard(log);
            }
        }
    }

    /** At once: half a log, without its mark, could be replayed a second time. */
    private void discard(Path log) throws IOException {
        Path trash = folder().resolve("trash");
        FileTree.delete(trash);
        Durable.rename(log, trash);
        FileTree.delete(trash);
    }

    /** The live volume takes part in the live migration of that epoch. */
    public void noteMigration(long epoch) throws IOException {
        note(MIGRATION, epoch);
    }

    /** The epoch of the last one; 0 for none. */
    public long lastMigration() throws IOException {
        return noted(MIGRATION);
    }

    /** Whether the volume that the promotion of that epoch made holds more than its snapshot. This outlasts the log. */
    public boolean addedWrites(long epoch) throws IOException {
        return noted(REPLAYED) == epoch;
    }

    /** The volume to which a log was added is not live any more. */
    public void forgetAddedWrites() throws IOException {
        if (Files.deleteIfExists(folder().resolve(REPLAYED))) {
            Durable.sync(folder());
        }
    }

    private void note(String name, long epoch) throws IOException {
        driver.prepareMirrors();
        Durable.replace(
                Durable.createDirectory(folder()).resolve(name),
                ByteBuffer.allocate(Long.BYTES).putLong(epoch).array());
    }

    private long noted(String name) throws IOException {
        Path note = folder().resolve(name);
        return note.toFile().length() == Long.BYTES
                ? ByteBuffer.wrap(Files.readAllBytes(note)).getLong()
                : 0;
    }

    private Path log(long epoch, long generation) {
        return folder().resolve(epoch + "-" + generation);
    }

    private Path folder() {
        return VolumeLayout.of(driver.mirrors(), volume).folder();
    }

    private static List<Path> children(Path folder) throws IOException {
        return Files.isDirectory(folder) ? FileTree.children(folder) : List.of();
    }
}
