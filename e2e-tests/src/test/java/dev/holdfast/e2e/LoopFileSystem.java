package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A file system in a file, which can lose its power: all that the kernel has not written to it is gone. What it has written stays,
 * also without a flush, so this is a disk without a write cache.
 */
final class LoopFileSystem implements AutoCloseable {
    private static final String SIZE = "16G";
    private static final Duration RELEASED_WITHIN = Duration.ofSeconds(30);
    private static final int DEVICE_FIELD = 2;
    private static final int MOUNT_POINT_FIELD = 4;

    /** Named as mount names them. */
    enum Type {
        EXT4,
        XFS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path folder;
    private final Path image;
    private final Type type;

    private LoopFileSystem(Path folder, Path image, Type type) {
        this.folder = folder;
        this.image = image;
        this.type = type;
    }

    /** Skips the test where there can be none. */
    static void assumePossible() {
        Assumptions.assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && Files.exists(Path.of("/dev/loop-control"))
                        && Stream.of("mkfs.ext4", "mkfs.xfs", "xfs_io").allMatch(SearchPath.here()::has),
                "needs root, loop devices, e2fsprogs and xfsprogs; infra/ci/prepare installs the programs");
    }

    /**
     * Mounts a new one on the folder, with all that the folder holds. Nothing may use the folder meanwhile.
     *
     * @param image a new file
     */
    static LoopFileSystem on(Path folder, Path image, Type type) throws IOException {
        LoopFileSystem made =
                new LoopFileSystem(folder.toRealPath(), Files.createFile(image).toRealPath(), type);
        run("truncate", "-s", SIZE, image);
        run("mkfs." + type, "-q", image);
        Path content = image.resolveSibling(image.getFileName() + ".content");
        run("cp", "-a", folder, content);
        made.mount();
        try {
            run("cp", "-a", content + "/.", folder);
            run("rm", "-rf", content, folder.resolve("lost+found"));
            run("sync", "--file-system", folder);
            return made;
        } catch (AssertionError failed) {
            made.close();
            throw failed;
        }
    }

    Type type() {
        return type;
    }

    /** Writes nothing more, and fails every call until {@link #powerOn}. */
    void powerOff() {
        requireOwnMount();
        // Without -f this is FS_IOC_SHUTDOWN with NOLOGFLUSH, which ext4 knows too: neither journal nor data are
        // flushed.
        run("xfs_io", "-x", "-c", "shutdown", folder);
        assertThat(Command.of("touch", folder.resolve("after-shutdown").toString())
                        .attempt()
                        .succeeded())
                .as("%s takes a write after its shutdown", folder)
                .isFalse();
    }

    /** Mounts it anew, which replays its journal. Whoever used it must have ended. */
    void powerOn() {
        requireOwnMount();
        assertThat(Waiting.until(this::unmount, RELEASED_WITHIN))
                .as("%s is unmounted", folder)
                .isTrue();
        // While another mount namespace holds it, a new mount would get the same file system, with its page cache.
        assertThat(Waiting.until(() -> !isAttached(), RELEASED_WITHIN))
                .as("%s is detached", image)
                .isTrue();
        mount();
    }

    /** Whatever writes to it waits for that long. */
    void hang(Duration length) {
        requireOwnMount();
        run("fsfreeze", "--freeze", folder);
        try {
            Waiting.pause(length);
        } finally {
            run("fsfreeze", "--unfreeze", folder);
        }
    }

    private boolean isAttached() {
        return !run("losetup", "--associated", image).isBlank();
    }

    /** The kernel detaches a loop device that mount has attached, once the file system's last user is gone. */
    private void mount() {
        run("mount", "-t", type, "-o", "loop", image, folder);
    }

    private boolean unmount() {
        return Command.of("umount", folder.toString()).attempt().succeeded();
    }

    /** A shutdown hits whichever file system holds the path, and that may be the host's own. */
    private void requireOwnMount() {
        assertThat(isOwnMount())
                .as("%s is the test's own loop mount of %s", folder, image)
                .isTrue();
    }

    private boolean isOwnMount() {
        try {
            // The last mount on the way to the folder hides those before it. No stat tells: XFS refuses it after a
            // shutdown.
            String[] mount = Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                    .map(line -> line.split(" "))
                    .filter(fields -> folder.startsWith(mountPoint(fields)))
                    .toList()
                    .getLast();
            Path backingFile = Path.of("/sys/dev/block", mount[DEVICE_FIELD], "loop/backing_file");
            return mountPoint(mount).equals(folder)
                    && Files.exists(backingFile)
                    && Files.readString(backingFile).strip().equals(image.toString());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Path mountPoint(String[] mount) {
        return Path.of(mount[MOUNT_POINT_FIELD].replace("\\040", " "));
    }

    /** The image stays, with the logs in it. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            if (isOwnMount()) {
                run("umount", "--lazy", folder);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static String run(Object... words) {
        List<String> command = Stream.of(words).map(Object::toString).toList();
        Command.Result result = Command.of(command).withErrors().attempt();
        assertThat(result.succeeded()).as("%s: %s", command, result.output()).isTrue();
        return result.output();
    }
}
