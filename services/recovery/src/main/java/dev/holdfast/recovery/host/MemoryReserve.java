package dev.holdfast.recovery.host;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.MachineHost;
import java.nio.file.Path;

/** The memory that this host keeps from virtual machines: as host.yaml says, or else as its cluster was made. For one thread. */
public final class MemoryReserve {

    private final ClusterConfig cluster;
    private final Path file;
    private boolean isKept;

    public MemoryReserve(ClusterConfig cluster, NodeFolder folder) {
        this.cluster = cluster;
        this.file = folder.hostYaml();
        this.isKept = cluster.reservesMemory();
    }

    /** A file with a mistake changes nothing. */
    public long bytesOf(long memoryBytes) {
        try {
            Boolean allowed = HostFile.read(file).overcommitMemory();
            isKept = allowed == null ? cluster.reservesMemory() : !allowed;
        } catch (IllegalArgumentException reportedElsewhere) {
            // HostService reports it.
        }
        return isKept ? MachineHost.reserveOf(memoryBytes, cluster.dataset().isPresent()) : 0;
    }
}
