package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The files of a target as they lie there, encrypted. Paths are relative to its address, as {@code shop-db/config}. */
public sealed interface TargetStore extends AutoCloseable permits FolderStore, ServerStore {

    /** Limit for a file that is read whole. */
    int MOST_BYTES = 64 * 1024;

    static TargetStore of(Target target) throws BackupException {
        TargetAddress address = TargetAddress.of(target.address());
        return address.isFolder() ? new FolderStore(target, Path.of(address.place())) : new ServerStore(target, address);
    }

    /** A small file; empty if it is not there. */
    Optional<byte[]> read(String path) throws BackupException, InterruptedException;

    /** Sizes by name of a repository's files of one type, as {@code keys}; none if the repository is not there. */
    Map<String, Long> list(String repository, String type) throws BackupException, InterruptedException;

    /** Makes the folders of a repository, unless they are there. */
    void makeFolders(String repository) throws BackupException, InterruptedException;

    /** Stores a file, unless one is there. */
    void add(String path, byte[] content) throws BackupException, InterruptedException;

    @Override
    void close();
}
