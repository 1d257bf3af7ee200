package dev.holdfast.storage.zfs.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets the processes of a host mount one at a time, where zfs-fuse serves its pools. That daemon hands a new mount to
 * its listener in two writes to one pipe, without a lock. Two mounts at once can mix, and it then hangs or ends with
 * all pools.
 */
final class MountLock {

    /** Where the daemon takes commands. Its folder is the lock. */
    static final Path SOCKET = Path.of("/var/run/zfs/zfs_socket");

    /** There a new clone is mounted even with {@code canmount=noauto}, and a rename mounts the dataset's clones anew. */
    private static final List<String> MOUNTING =
            List.of("zfs mount ", "zfs create ", "zfs clone ", "zfs rename ", "zfs set mountpoint=", "zpool import ");

    private MountLock() {}

    /** What to run for that command. It stays one process, so the lock ends when it is killed. */
    static List<String> around(List<String> command) {
        if (MOUNTING.stream().noneMatch(String.join(" ", command)::startsWith) || !Files.exists(SOCKET)) {
            return command;
        }
        return Stream.concat(Stream.of("flock", "--no-fork", SOCKET.getParent().toString()), command.stream())
                .toList();
    }
}
