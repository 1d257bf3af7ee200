package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.replication.volume.ReadableSnapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The backups of one guest at one target. Each method ends soon when the thread is interrupted. */
public final class Archive {

    /** A backup as the repository lists it. Whoever may add a backup can forge these times. */
    public record Listed(String id, Instant at, Instant dataAt) {}

    /**
     * What a backup says of itself.
     *
     * @param cluster the name of the cluster that made it
     * @param clusterId that cluster's id
     * @param nodeAddresses addresses of that cluster's nodes, by name
     * @param room bytes that a restore needs at its peak
     */
    public record Contents(
            String id, GuestSpec spec, String cluster, String clusterId, Map<String, String> nodeAddresses, Instant dataAt, long files,
            long bytes, long room) {}

    /**
     * What is to be backed up beside the files.
     *
     * @param parent id of the newest backup that the log knows here; null if it knows none, and only then a repository may be made
     * @param thorough read also files that look unchanged
     */
    public record Job(
            GuestSpec spec, String cluster, String clusterId, Map<String, String> nodeAddresses, String node, Instant dataAt,
            String parent, boolean thorough) {}

    /** A name in a backup, as the guest saw it. The kind is file, folder, link or other. */
    public record Entry(String path, String kind, long bytes, int mode, Instant modified) {}

    /** The work folder is as for {@link Repository}. */
    public Archive(Target target, String guest, Path work) {}

    public Backup make(ReadableSnapshot source, Job job, Progress progress) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Oldest first. */
    public List<Listed> list() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** The backup whose id begins so; the newest for null. */
    public Contents open(String id) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Checks the room, then fills an empty folder with the guest's files. Only a normal return means that it is whole and durable. */
    public void restore(Contents backup, Path folder, Progress progress) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** What is in that folder of the backup, or that one name. */
    public void entries(Contents backup, String path, boolean recursive, Consumer<Entry> each) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Writes one regular file to a new file, with its holes. It follows no link. */
    public void get(Contents backup, String path, Path to, Progress progress) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }
}
