package dev.holdfast.node.process;

import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file {@code run/reload}. For the process that it names, SIGTERM means that the guests run on. */
public final class ReloadRequest {
    private static final String FILE = "reload";

    private ReloadRequest() {}

    /** Asks that process to end, so that its supervisor starts another. */
    public static void send(Path run, ProcessIdentity process) throws IOException {
        AtomicFile.replaceUnsynced(run.resolve(FILE), process.toString());
        NativeCalls.signal(process, NativeCalls.SIGTERM);
    }

    /** False also while the supervisor stops the whole node. */
    public static boolean isFor(Path run, ProcessIdentity process) {
        try {
            return Files.readString(run.resolve(FILE)).equals(process.toString())
                    && Files.notExists(run.resolve("stopping"));
        } catch (IOException none) {
            return false;
        }
    }
}
