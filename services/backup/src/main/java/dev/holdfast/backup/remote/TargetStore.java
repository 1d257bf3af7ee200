package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The files of a target as they lie there, encrypted. Paths are relative to its address, as {@code shop-db/config}. */
public sealed interface TargetStore permits FolderStore, ServerStore {

    /** Limit for a file that is read whole. */
    int MOST_BYTES = 64 * 1024;

    /** Whether a name is one that restic gives. */
    Predicate<String> IS_ID = Pattern.compile("[0-9a-f]{64}").asMatchPredicate();

    static TargetStore of(Target target) throws BackupException {
        TargetAddress address = TargetAddress.of(target.address());
        return address.isFolder()
                ? new FolderStore(target, Path.of(address.place()))
                : new ServerStore(target, address);
    }

    /** A small file; empty if it is not there. */
    Optional<byte[]> read(String path) throws BackupException, InterruptedException;

    /** Hands on name and size of a repository's files of one type, as {@code keys}; none if the repository is not there. */
    void list(String repository, String type, ObjLongConsumer<String> each)
            throws BackupException, InterruptedException;

    /** At most so many of the names that are wanted. */
    default Set<String> ids(String repository, String type, Predicate<String> wanted, int most)
            throws BackupException, InterruptedException {
        Set<String> ids = new HashSet<>();
        list(repository, type, (name, _) -> {
            if (ids.size() < most && wanted.test(name)) {
                ids.add(name);
            }
        });
        return ids;
    }

    /** Makes the folders of a repository, unless they are there. */
    void makeFolders(String repository) throws BackupException, InterruptedException;

    /** Stores a file, unless one is there. */
    void add(String path, byte[] content) throws BackupException, InterruptedException;

    /** Deletes a lock, unless it is gone. An append-only server allows that. */
    void deleteLock(String repository, String id) throws BackupException, InterruptedException;
}
