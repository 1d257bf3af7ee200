package dev.holdfast.heartbeat.disk;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * By what the log tells a node's machine from those before it: the machine's own id and, after it {@link JoinAnew joined anew},
 * what tells its disk from the older images of it.
 */
public final class DiskId {

    private static final String AND = "+";

    private DiskId() {}

    /** @param machineFolder the node's folder {@code machine} */
    public static String of(Path machineFolder, String machineId) throws IOException {
        Path file = file(machineFolder);
        return Files.exists(file) ? of(machineId, Files.readString(file).strip()) : machineId;
    }

    public static String of(String machineId, String disk) {
        return machineId + AND + disk;
    }

    /** Whether that id is of this machine, with whatever disk. */
    static boolean isOfMachine(String id, String machineId) {
        return id.equals(machineId) || id.startsWith(machineId + AND);
    }

    public static void write(Path machineFolder, String disk) throws IOException {
        AtomicFile.replace(file(machineFolder), disk + "\n");
    }

    private static Path file(Path machineFolder) {
        return machineFolder.resolve("disk");
    }
}
