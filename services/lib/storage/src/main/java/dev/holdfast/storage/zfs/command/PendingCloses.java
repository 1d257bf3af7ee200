package dev.holdfast.storage.zfs.command;

import dev.holdfast.host.file.Mount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets zfs-fuse learn of closed files before their file system is unmounted. Linux reports a close in the background,
 * and an unmount drops the reports that still wait. The daemon then waits for those files for ever, and serves no file
 * of any pool.
 *
 * <p>This cannot help a file that is still open. So never unmount with {@code -f}, which is a lazy unmount there.
 */
final class PendingCloses {

    /** Each statfs(2) queues behind up to 12 reports, FUSE's default. So these pass about 6,000 closes. */
    private static final int ROUND_TRIPS = 500;

    private PendingCloses() {}

    /** Waits for the file systems of zfs-fuse at and below what this command unmounts, if any. */
    static void awaitBefore(List<String> command, Zfs zfs) throws IOException {
        if (!unmounts(command)) {
            return;
        }
        String target = command.get(1).equals("rename") ? command.get(2) : command.getLast();
        for (Mount mount : Mount.all()) {
            boolean affected = mount.isIn(target) || (mount.source() + "/").startsWith(target + "/");
            if (affected && mount.type().equals("fuse.zfs")) {
                await(mount, command, zfs);
            }
        }
    }

    private static boolean unmounts(List<String> command) {
        String line = String.join(" ", command);
        return Stream.of("umount ", "zfs unmount ", "zfs destroy ", "zfs rename ", "zpool destroy ", "zpool export ")
                .anyMatch(line::startsWith);
    }

    private static void await(Mount mount, List<String> unmount, Zfs zfs) throws IOException {
        List<String> command = new ArrayList<>(List.of("stat", "--file-system", "--printf="));
        command.addAll(Collections.nCopies(ROUND_TRIPS, mount.mountPoint()));
        try {
            zfs.run(command);
        } catch (ZfsFailed failed) {
            // An error is an answer too: a file system that is gone or broken must not keep the unmount from running.
            if (failed.exitCode().isEmpty()) {
                throw ZfsFailed.notRun(
                        unmount, new IOException("no answer was read from " + mount.mountPoint(), failed));
            }
        }
    }
}
