package dev.holdfast.lab.demo;

import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A disk of its own below a folder, which can be made to hang: whatever writes to it then waits, as with a controller that
 * resets. Needs root and util-linux.
 */
public final class HangingDisk implements AutoCloseable {

    private static final String SIZE = "4G";

    private final Path folder;

    private HangingDisk(Path folder) {
        this.folder = folder;
    }

    /** Whether this process may mount one. */
    public static boolean isPossible() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** What the folder holds is on that disk from then on. Nothing may use it meanwhile. */
    public static HangingDisk below(Path folder) {
        Path before = folder.resolveSibling(folder.getFileName() + ".before");
        Path image = folder.resolveSibling(folder.getFileName() + ".disk");
        run("mkdir", "-p", folder.toString());
        run("truncate", "-s", SIZE, image.toString());
        run("mkfs.ext4", "-q", "-F", image.toString());
        try {
            Files.move(folder, before);
            Files.createDirectory(folder);
        } catch (IOException failed) {
            throw Failure.failed("cannot mount a disk at " + folder + ": " + failed.getMessage(), failed);
        }
        run("mount", "-o", "loop", image.toString(), folder.toString());
        run("rmdir", folder.resolve("lost+found").toString());
        run("cp", "-a", before + "/.", folder.toString());
        run("rm", "-rf", before.toString());
        return new HangingDisk(folder);
    }

    /** From now until {@link #answer()}. */
    public void hang() {
        run("fsfreeze", "-f", folder.toString());
    }

    public void answer() {
        run("fsfreeze", "-u", folder.toString());
    }

    /** The folder is empty afterwards; who still uses the disk goes on with it until the end of that process. */
    @Override
    public void close() {
        run("umount", "-l", folder.toString());
    }

    /** An interruption waits: a disk that was left hanging could not be unmounted, nor its processes ended. */
    private static void run(String... command) {
        boolean interrupted = Thread.interrupted();
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            List<String> said = new ArrayList<>(process.inputReader().readAllLines());
            while (true) {
                try {
                    int status = process.waitFor();
                    if (status != 0) {
                        throw Failure.failed(String.join(" ", command) + ": " + String.join(" ", said));
                    }
                    return;
                } catch (InterruptedException later) {
                    interrupted = true;
                }
            }
        } catch (IOException missing) {
            throw Failure.failed(command[0] + " cannot be run: " + missing.getMessage(), missing);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
