package dev.holdfast.node.endpoint;

import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether the memory of this node's guard may be paged out, as the kernel tells it. */
final class GuardMemory {

    private GuardMemory() {}

    /** {@code locked} or {@code pageable}: without swap, too, as the pages of its program come from a disk. */
    static String here(Path runFolder) {
        try {
            ProcessIdentity guard = ProcessIdentity.parse(Files.readString(runFolder.resolve("guard.pid")));
            return judged(Files.readString(Path.of("/proc/" + guard.pid() + "/status")));
        } catch (IOException | IllegalArgumentException unknown) {
            return "unknown";
        }
    }

    static String judged(String status) {
        return status.lines().anyMatch(line -> line.matches("VmLck:\\s*[1-9].*")) ? "locked" : "pageable";
    }
}
