package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Cuts the power of nodes on this host. SIGKILL alone leaves the page cache alive, so it hides every missing fsync. */
final class NodePower implements AutoCloseable {
    private static final Duration STILL_WITHIN = Duration.ofSeconds(2);
    private static final Duration DEAD_WITHIN = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(2);

    private final LocalCluster cluster;
    private final Map<String, LoopFileSystem> fileSystems = new HashMap<>();

    NodePower(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Puts the whole folder of a node on a file system of its own, unless it is on one. The node must be off for that. */
    synchronized void mount(String node, LoopFileSystem.Type type) throws IOException {
        if (!fileSystems.containsKey(node)) {
            Path image = cluster.folder().root().resolveSibling(node + "." + type);
            fileSystems.put(node, LoopFileSystem.on(cluster.folder().node(node).root(), image, type));
        }
    }

    synchronized LoopFileSystem.Type typeOf(String node) {
        return fileSystems.get(node).type();
    }

    /**
     * Afterwards the nodes are off, and their folders are as a boot finds them.
     *
     * <p>The processes stop first, so none sees its disk fail and tells a peer. They die last, because closing a file may flush it.
     */
    synchronized void cut(String... nodes) {
        List<LoopFileSystem> disks =
                List.of(nodes).stream().map(fileSystems::get).toList();
        Set<ProcessIdentity> stopped = new LinkedHashSet<>();
        try {
            stop(List.of(nodes), stopped);
            disks.forEach(LoopFileSystem::powerOff);
        } finally {
            stopped.forEach(ProcessIdentity::kill);
        }
        assertThat(Waiting.until(
                        () -> stopped.stream().noneMatch(ProcessIdentity::isAlive), DEAD_WITHIN, BETWEEN_LOOKS))
                .as("%s have ended", stopped)
                .isTrue();
        disks.forEach(LoopFileSystem::powerOn);
        // Nothing is left to kill, but this makes the next start a new boot.
        cluster.kill(nodes);
    }

    synchronized void hangDisk(String node, Duration length) {
        fileSystems.get(node).hang(length);
    }

    /** Looks again for what was forked meanwhile. */
    private void stop(List<String> nodes, Set<ProcessIdentity> stopped) {
        List<ProcessIdentity> found;
        do {
            found = nodes.stream()
                    .flatMap(node -> cluster.node(node).processes().stream())
                    .map(NodeProcess::identity)
                    .filter(stopped::add)
                    .toList();
            found.forEach(process -> NativeCalls.signal(process, NativeCalls.SIGSTOP));
            // A thread that takes longer waits in the kernel, and stops before its next instruction.
            Waiting.until(() -> standStill(stopped), STILL_WITHIN, BETWEEN_LOOKS);
        } while (!found.isEmpty());
    }

    private static boolean standStill(Collection<ProcessIdentity> processes) {
        return processes.stream()
                .map(process -> ProcessEntry.read(process.pid()))
                .allMatch(entry -> entry == null || entry.standsStill());
    }

    @Override
    public synchronized void close() {
        fileSystems.values().forEach(LoopFileSystem::close);
    }
}
