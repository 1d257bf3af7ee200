package dev.holdfast.e2e;

import dev.holdfast.host.process.Command;
import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Makes a node of this host a small machine: half a core, 1 GiB, and a slow disk. Needs cgroup v1. */
final class SmallHost implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final List<String> CONTROLLERS = List.of("cpu", "cpuacct", "memory", "blkio");
    /** With 100 the log itself takes them all, and each decision takes seconds. */
    private static final int WRITES_PER_SECOND = Integer.getInteger("small.writes", 500);

    private static final int WRITES_FIELD = 4;
    private static final int SECTORS_FIELD = 6;
    private static final int SECTOR_BYTES = 512;

    private final Map<String, Path> groups = new HashMap<>();
    private final String node;
    private String device;

    /** What the node has used so far. */
    record Counters(long nanos, long cpuNanos, long writes, long writtenBytes) {
        String since(Counters before) {
            double seconds = (nanos - before.nanos) / 1e9;
            return "%.0f %% of a core, %.0f writes/s, %.0f kB/s in %.0f s"
                    .formatted(
                            (cpuNanos - before.cpuNanos) / 1e7 / seconds,
                            (writes - before.writes) / seconds,
                            (writtenBytes - before.writtenBytes) / 1e3 / seconds,
                            seconds);
        }
    }

    /** Its groups lie below those of this process, whose own limits thus stay in force. */
    SmallHost(String node) throws IOException {
        Assumptions.assumeTrue(
                CONTROLLERS.stream()
                        .allMatch(name -> Files.isWritable(ROOT.resolve(name).resolve("tasks"))),
                "needs root and cgroup v1");
        this.node = node;
        for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            for (String controller : CONTROLLERS) {
                if (List.of(fields[1].split(",")).contains(controller)) {
                    groups.put(
                            controller,
                            Files.createDirectories(Path.of(
                                    ROOT.toString(),
                                    controller,
                                    fields[2],
                                    "holdfast-small-" + ProcessHandle.current().pid())));
                }
            }
        }
        write("cpu", "cpu.cfs_period_us", "100000");
        write("cpu", "cpu.cfs_quota_us", "50000");
        write("memory", "memory.limit_in_bytes", String.valueOf(1L << 30));
    }

    /** Switches the node on within these limits. Its folder must be a file system of its own. */
    void start(LocalCluster cluster) {
        device = Command.of(
                        "findmnt",
                        "-nr",
                        "-o",
                        "MAJ:MIN",
                        "-M",
                        cluster.folder().node(node).root().toString())
                .attempt()
                .output()
                .strip();
        write("blkio", "blkio.throttle.write_iops_device", device + " " + WRITES_PER_SECOND);
        write("blkio", "blkio.throttle.write_bps_device", device + " 5000000");
        cluster.startNode(node);
        // The supervisor has started nothing yet, or what it has started is in the list.
        for (NodeProcess process : cluster.node(node).processes()) {
            CONTROLLERS.forEach(controller -> write(controller, "cgroup.procs", String.valueOf(process.pid())));
        }
    }

    boolean holds(NodeProcess process) {
        return CONTROLLERS.stream()
                .allMatch(controller -> read(groups.get(controller).resolve("cgroup.procs"))
                        .lines()
                        .anyMatch(String.valueOf(process.pid())::equals));
    }

    Counters counters() {
        String[] disk = read(Path.of("/sys/dev/block", device, "stat")).split("\\s+");
        return new Counters(
                System.nanoTime(),
                Long.parseLong(read(groups.get("cpuacct").resolve("cpuacct.usage"))),
                Long.parseLong(disk[WRITES_FIELD]),
                Long.parseLong(disk[SECTORS_FIELD]) * SECTOR_BYTES);
    }

    /** With the cache of its own files. */
    long mostMemoryBytes() {
        return Long.parseLong(read(groups.get("memory").resolve("memory.max_usage_in_bytes")));
    }

    private void write(String controller, String file, String value) {
        try {
            Files.writeString(groups.get(controller).resolve(file), value);
        } catch (IOException failed) {
            throw new UncheckedIOException(file + " = " + value, failed);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The node must be off. */
    @Override
    public void close() throws IOException {
        for (Path group : groups.values()) {
            Files.deleteIfExists(group);
        }
    }
}
