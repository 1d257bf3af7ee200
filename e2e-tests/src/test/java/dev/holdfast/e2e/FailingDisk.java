package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small file system on a loop device that a test may fill and break. Needs root. */
final class FailingDisk implements AutoCloseable {

    private final Path folder;
    private final Path image;

    /** Mounts a new one at that empty folder. Its image lies beside it. */
    FailingDisk(Path folder, String type, String size) {
        this.folder = folder;
        this.image = folder.resolveSibling(folder.getFileName() + ".disk");
        run("mkdir", "-p", folder.toString());
        run("truncate", "-s", size, image.toString());
        run("mkfs." + type, "-q", image.toString());
        mount();
    }

    static boolean isPossible() {
        return "root".equals(System.getProperty("user.name"))
                && Files.exists(Path.of("/dev/loop-control"))
                && Command.of("xfs_io", "-V").attempt().succeeded();
    }

    void mount() {
        run("mount", "-o", "loop", image.toString(), folder.toString());
    }

    /** The loop device detaches itself with its last user. */
    void unmount() {
        requireOwnMount();
        run("umount", "-l", folder.toString());
    }

    /** Every access fails from now on, as after an error of the device. */
    void shutDown() {
        requireOwnMount();
        run("xfs_io", "-x", "-c", "shutdown", folder.toString());
    }

    void remount(String option) {
        requireOwnMount();
        run("mount", "-o", "remount," + option, folder.toString());
    }

    /** Makes that file so large that df shows about that share as used. It writes no data. */
    void fill(Path file, int percent) throws IOException {
        String[] df = df("used,avail").split("\\s+");
        long used = Long.parseLong(df[0]);
        long missing = (used + Long.parseLong(df[1])) * percent / 100 - used;
        Files.createDirectories(file.getParent());
        run("fallocate", "-l", Long.toString(missing), file.toString());
    }

    /** Those columns, in bytes. */
    String df(String columns) {
        return run("df", "-B1", "--output=" + columns, folder.toString())
                .lines()
                .toList()
                .getLast()
                .strip();
    }

    private void requireOwnMount() {
        String device = run("findmnt", "-n", "-o", "SOURCE", "--mountpoint", folder.toString());
        assertThat(device).as("the device at %s", folder).matches("/dev/loop\\d+");
        assertThat(Path.of(run("losetup", "-n", "-O", "BACK-FILE", device)))
                .as("the file behind %s", device)
                .isEqualTo(realImage());
    }

    private Path realImage() {
        try {
            return image.toRealPath();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    private static String run(String... words) {
        Command.Result result = Command.of(words).withErrors().attempt();
        assertThat(result.succeeded())
                .as("%s: %s", String.join(" ", words), result.output())
                .isTrue();
        return result.output().strip();
    }

    @Override
    public void close() throws IOException {
        if (Command.of("findmnt", "--mountpoint", folder.toString()).attempt().succeeded()) {
            unmount();
        }
        Files.delete(image);
    }
}
