package dev.holdfast.setup.local;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.MachineIdentity;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.guard.GuardMain;
import dev.holdfast.guard.SupervisorMain;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessTable;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells a copy of a cluster's folder from the folder whose cluster runs. Pid files and machine ids are copied with it, so
 * that every process of the one looks like the other's. What is not copied is the folder that a supervisor and a guard work
 * in: it stays the same when it is moved, and a copy is another one.
 */
final class CopiedFolder {

    private CopiedFolder() {}

    /** @throws Failure if a node of this cluster runs in a folder that is not this one's */
    static void refuse(ClusterFolder folder, ClusterConfig config) {
        Map<UUID, NodeFolder> own = new HashMap<>();
        for (String node : config.nodes()) {
            machineOf(folder.node(node).root()).ifPresent(machine -> own.put(machine, folder.node(node)));
        }
        for (ProcessEntry process : ProcessTable.read().all()) {
            if (process.isAlive() && isOfANode(process.pid())) {
                Path workingFolder = Path.of("/proc", Integer.toString(process.pid()), "cwd");
                NodeFolder here = machineOf(workingFolder).map(own::get).orElse(null);
                if (here != null && !isSame(workingFolder, here.root())) {
                    throw refusal(folder.root(), workingFolder);
                }
            }
        }
    }

    private static Failure refusal(Path copy, Path workingFolder) {
        Path running = realPath(workingFolder).getParent();
        return Failure.failed("%s and %s are copies of the same cluster, which runs in %s. Nothing"
                .formatted(copy, running, running) + " was changed. For the running cluster, use --data " + running
                + ". To use this folder instead, first run './holdfast down --data " + running
                + "'. A second cluster needs a folder that does not exist yet");
    }

    private static boolean isOfANode(int pid) {
        try {
            String command = Files.readString(Path.of("/proc", Integer.toString(pid), "cmdline"), StandardCharsets.ISO_8859_1);
            return command.contains(SupervisorMain.class.getName()) || command.contains(GuardMain.class.getName());
        } catch (IOException gone) {
            return false;
        }
    }

    /** The machine whose node has that folder; empty if it is no node's, or not ours to read. */
    private static Optional<UUID> machineOf(Path node) {
        Path identity = node.resolve("machine").resolve("identity");
        try {
            return Files.isReadable(identity) ? Optional.of(MachineIdentity.read(identity).machineId()) : Optional.empty();
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException gone) {
            return true;
        }
    }

    private static Path realPath(Path link) {
        try {
            return link.toRealPath();
        } catch (IOException gone) {
            return link;
        }
    }
}
