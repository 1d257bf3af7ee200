package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the supervisors, the guards and the services hold over time. Guests and roles move, so the nodes are added up. */
final class Footprints {

    /** The share and the amount by which each may differ between two quarters. */
    private enum Resource {
        MEMORY_KIB(0.10, 16 * 1024),
        LIVE_HEAP_KIB(0.10, 16 * 1024),
        OUTSIDE_HEAP_KIB(0.10, 16 * 1024),
        COMPILED_CODE_KIB(0.10, 16 * 1024),
        METASPACE_KIB(0.10, 16 * 1024),
        THREADS(0.02, 3),
        OPEN_FILES(0.02, 8);

        private final double share;
        private final long amount;

        Resource(double share, long amount) {
            this.share = share;
            this.amount = amount;
        }
    }

    private record Series(Role role, Resource resource) {}

    private static final int QUARTERS = 4;

    /** Few, because each forces a collection, which also closes files that were forgotten. */
    private static final int HEAP_SAMPLES = 3 * QUARTERS;

    private final List<NodeProcess> processes = new ArrayList<>();
    private final Map<Series, List<Long>> samples = new LinkedHashMap<>();
    private final Duration heapInterval;
    private long heapDueAt;

    Footprints(VisibleMachines machines, Duration length) {
        heapInterval = length.dividedBy(HEAP_SAMPLES);
        heapDueAt = System.nanoTime() + heapInterval.toNanos() / 2;
        for (Role role : List.of(Role.SUPERVISOR, Role.GUARD, Role.NODE)) {
            machines.config()
                    .nodes()
                    .forEach(
                            node -> processes.add(machines.processes(node, role).getFirst()));
        }
    }

    /** Returns the sum of each resource. Fails if one of the processes has ended, because a new one would hide a leak. */
    Map<?, Long> sample() throws IOException {
        Map<Series, Long> now = new LinkedHashMap<>();
        Map<Resource, Long> sums = new TreeMap<>();
        boolean isHeapDue = System.nanoTime() - heapDueAt >= 0;
        if (isHeapDue) {
            heapDueAt += heapInterval.toNanos();
        }
        for (NodeProcess process : processes) {
            assertThat(process.identity().isAlive()).as("%s lives", process).isTrue();
            Map<Resource, Long> values = read(process.pid());
            if (isHeapDue && process.role() == Role.NODE) {
                JvmMemory memory = JvmMemory.measure(process.pid());
                values.put(Resource.LIVE_HEAP_KIB, memory.liveHeapKib());
                values.put(Resource.OUTSIDE_HEAP_KIB, memory.outsideHeapKib());
                values.put(Resource.COMPILED_CODE_KIB, memory.compiledCodeKib());
                values.put(Resource.METASPACE_KIB, memory.metaspaceKib());
            }
            values.forEach((resource, value) -> {
                now.merge(new Series(process.role(), resource), value, Long::sum);
                sums.merge(resource, value, Long::sum);
            });
        }
        now.forEach((series, value) ->
                samples.computeIfAbsent(series, _ -> new ArrayList<>()).add(value));
        return sums;
    }

    /** How many of the open files are sockets. This only helps to explain a rise of their number. */
    long countSockets() throws IOException {
        long sockets = 0;
        for (NodeProcess process : processes) {
            try (Stream<Path> files = Files.list(Path.of("/proc", String.valueOf(process.pid()), "fd"))) {
                sockets += files.filter(Footprints::isSocket).count();
            }
        }
        return sockets;
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }

    /** Compares the median of the last quarter of the samples with that of the second. The first is for warming up. */
    void requireNoGrowth() {
        List<String> grown = new ArrayList<>();
        samples.forEach((series, values) -> {
            assertThat(values).as("samples").hasSizeGreaterThanOrEqualTo(QUARTERS);
            long early = median(values, 1);
            long late = median(values, QUARTERS - 1);
            Resource resource = series.resource();
            String line = "soak: %s: %s %d, then %d".formatted(series.role(), resource, early, late);
            System.out.println(line);
            if (late > early * (1 + resource.share) + resource.amount) {
                grown.add(line);
            }
        });
        assertThat(grown).as("what has grown").isEmpty();
    }

    private static long median(List<Long> values, int quarter) {
        List<Long> sorted =
                values.subList(values.size() * quarter / QUARTERS, values.size() * (quarter + 1) / QUARTERS).stream()
                        .sorted()
                        .toList();
        return sorted.get(sorted.size() / 2);
    }

    private static Map<Resource, Long> read(long pid) throws IOException {
        Path process = Path.of("/proc", String.valueOf(pid));
        Map<Resource, Long> values = new TreeMap<>();
        // Without mapped files, which the kernel may drop at any time.
        values.put(Resource.MEMORY_KIB, status(process, "RssAnon:") + status(process, "VmSwap:"));
        values.put(Resource.THREADS, status(process, "Threads:"));
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            values.put(Resource.OPEN_FILES, files.count());
        }
        return values;
    }

    private static long status(Path process, String field) throws IOException {
        return Files.readAllLines(process.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
