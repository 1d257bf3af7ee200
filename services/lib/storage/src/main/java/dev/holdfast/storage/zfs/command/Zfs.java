package dev.holdfast.storage.zfs.command;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The two commands, {@code zfs} and {@code zpool}: everything the driver does to a pool goes through here. */
public interface Zfs {

    /**
     * Runs a command to its end.
     *
     * @param command program and arguments; no shell sees them
     * @return the lines of its output
     * @throws ZfsFailed if it exits with anything but 0, cannot be run or takes too long (it is killed then)
     */
    List<String> run(List<String> command) throws IOException;

    /** As {@link #run}; empty if the command fails for one of these reasons. */
    default Optional<List<String>> tryRun(List<String> command, String... harmless) throws IOException {
        try {
            return Optional.of(run(command));
        } catch (ZfsFailed failed) {
            failed.throwUnless(harmless);
            return Optional.empty();
        }
    }

    /**
     * Runs a command for which a file system has to be free, and waits up to two seconds until it is: where a daemon serves
     * file systems, it lets go of one a moment after its unmount has returned.
     *
     * @return false if it fails for one of the harmless reasons
     * @throws ZfsFailed as {@link #run}
     */
    default boolean runOnceFree(List<String> command, String... harmless) throws IOException {
        for (int left = 20; ; left--) {
            try {
                run(command);
                return true;
            } catch (ZfsFailed failed) {
                if (left == 0 || !failed.says("busy")) {
                    failed.throwUnless(harmless);
                    return false;
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    /**
     * Begins a command that reads or writes a stream.
     *
     * @throws ZfsFailed if it cannot be run
     */
    ZfsStream start(List<String> command) throws IOException;
}
