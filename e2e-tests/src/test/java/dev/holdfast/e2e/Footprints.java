package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the supervisors, the guards and the services hold over time. Guests and roles move, so the nodes are added up. */
final class Footprints {

    private enum Resource {
        MEMORY_KIB(GrowthLimit.ofMedian(0.10, 16 * 1024)),
        LIVE_HEAP_KIB(GrowthLimit.ofMedian(0.10, 16 * 1024)),
        OUTSIDE_HEAP_KIB(GrowthLimit.ofMedian(0.10, 16 * 1024)),
        COMPILED_CODE_KIB(GrowthLimit.ofMedian(0.10, 16 * 1024)),
        METASPACE_KIB(GrowthLimit.ofMedian(0.10, 16 * 1024)),
        THREADS(GrowthLimit.ofMedian(0.02, 3)),
        /** Their number swings: Kafka's clients connect anew after a stall, and close idle connections after nine minutes. */
        SOCKETS(GrowthLimit.ofLowest(0.02, 8)),
        OTHER_OPEN_FILES(GrowthLimit.ofMedian(0.02, 8));

        private final GrowthLimit limit;

        Resource(GrowthLimit limit) {
            this.limit = limit;
        }
    }

    private record Series(Role role, Resource resource) {}

    /** Few, because each forces a collection, which also closes files that were forgotten. */
    private static final int HEAP_SAMPLES = 3 * GrowthLimit.QUARTERS;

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

    void requireNoGrowth() {
        List<String> grown = new ArrayList<>();
        samples.forEach((series, values) -> {
            GrowthLimit limit = series.resource().limit;
            String line = "soak: %s: %s %d, then %d"
                    .formatted(series.role(), series.resource(), limit.early(values), limit.late(values));
            System.out.println(line);
            if (limit.isExceededBy(values)) {
                grown.add(line);
            }
        });
        assertThat(grown).as("what has grown").isEmpty();
    }

    private static Map<Resource, Long> read(long pid) throws IOException {
        Path process = Path.of("/proc", String.valueOf(pid));
        Map<Resource, Long> values = new TreeMap<>();
        // Without mapped files, which the kernel may drop at any time.
        values.put(Resource.MEMORY_KIB, status(process, "RssAnon:") + status(process, "VmSwap:"));
        values.put(Resource.THREADS, status(process, "Threads:"));
        values.put(Resource.SOCKETS, 0L);
        values.put(Resource.OTHER_OPEN_FILES, 0L);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path file : files) {
                kindOf(file).ifPresent(kind -> values.merge(kind, 1L, Long::sum));
            }
        }
        return values;
    }

    /** Empty if it has been closed since it was listed. */
    private static Optional<Resource> kindOf(Path descriptor) throws IOException {
        try {
            boolean isSocket = Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
            return Optional.of(isSocket ? Resource.SOCKETS : Resource.OTHER_OPEN_FILES);
        } catch (NoSuchFileException closed) {
            return Optional.empty();
        }
    }

    private static long status(Path process, String field) throws IOException {
        return Files.readAllLines(process.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
