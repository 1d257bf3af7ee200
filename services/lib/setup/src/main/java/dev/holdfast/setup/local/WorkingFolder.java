package dev.holdfast.setup.local;

import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.SupervisorMain;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.host.process.ProcessTable;
import dev.holdfast.node.NodeMain;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Tells a node's processes by the folder they work in. The kernel knows it, whatever has become of the disk. */
final class WorkingFolder {

    private static final Map<String, Role> PROGRAMS = Map.of(
            SupervisorMain.class.getName(), Role.SUPERVISOR, GuardMain.class.getName(), Role.GUARD,
            NodeMain.class.getName(), Role.NODE);

    private WorkingFolder() {}

    /** Those of Holdfast's own programs that work in that folder. */
    static Map<ProcessIdentity, Role> of(Path folder, ProcessTable table) {
        Map<ProcessIdentity, Role> found = new HashMap<>();
        for (ProcessEntry process : table.all()) {
            Path of = Path.of("/proc", Integer.toString(process.pid()));
            try {
                if (process.isAlive() && Files.readSymbolicLink(of.resolve("cwd")).equals(folder.toAbsolutePath().normalize())) {
                    String command = Files.readString(of.resolve("cmdline"), StandardCharsets.ISO_8859_1);
                    PROGRAMS.entrySet().stream()
                            .filter(program -> command.contains(program.getKey()))
                            .findFirst()
                            .ifPresent(program -> found.put(process.identity(), program.getValue()));
                }
            } catch (IOException goneOrForeign) {
                // Not a process of ours, or none any more.
            }
        }
        return found;
    }
}
