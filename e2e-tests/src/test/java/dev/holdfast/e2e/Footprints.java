package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.setup.local.LocalCluster;
import dev.holdfast.setup.local.LocalNode;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.setup.local.NodeProcess.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the supervisor, the guard and the services of each node hold, over time. */
final class Footprints {

    /** The share and the amount by which each may differ between two quarters. A heap is not filled evenly. */
    private enum Resource {
        MEMORY_KIB(0.10, 16 * 1024),
        THREADS(0.05, 3),
        OPEN_FILES(0.05, 8);

        private final double share;
        private final long amount;

        Resource(double share, long amount) {
            this.share = share;
            this.amount = amount;
        }
    }

    private record Series(NodeProcess process, Resource resource) {}

    private static final int QUARTERS = 4;

    private final Map<Series, List<Long>> samples = new LinkedHashMap<>();

    Footprints(LocalCluster cluster) {
        for (LocalNode node : cluster.nodes()) {
            for (Role role : List.of(Role.SUPERVISOR, Role.GUARD, Role.NODE)) {
                for (Resource resource : Resource.values()) {
                    samples.put(new Series(node.process(role), resource), new ArrayList<>());
                }
            }
        }
    }

    /** Returns the sum of each resource. Fails if one of the processes has ended, because a new one would hide a leak. */
    Map<?, Long> sample() throws IOException {
        Map<Resource, Long> sums = new TreeMap<>();
        for (Map.Entry<Series, List<Long>> each : samples.entrySet()) {
            Series series = each.getKey();
            assertThat(series.process().identity().isAlive())
                    .as("%s lives", series.process())
                    .isTrue();
            long value = read(series);
            each.getValue().add(value);
            sums.merge(series.resource(), value, Long::sum);
        }
        return sums;
    }

    /** Compares the median of the last quarter of the samples with that of the second. The first is for warming up. */
    void requireNoGrowth() {
        List<String> grown = new ArrayList<>();
        samples.forEach((series, values) -> {
            assertThat(values).as("samples").hasSizeGreaterThanOrEqualTo(QUARTERS);
            long early = median(values, 1);
            long late = median(values, QUARTERS - 1);
            Resource resource = series.resource();
            String line = "%s: %s %d, then %d".formatted(series.process(), resource, early, late);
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

    private static long read(Series series) throws IOException {
        Path process = Path.of("/proc", String.valueOf(series.process().pid()));
        return switch (series.resource()) {
            // Without mapped files, which the kernel may drop at any time.
            case MEMORY_KIB -> status(process, "RssAnon:") + status(process, "VmSwap:");
            case THREADS -> status(process, "Threads:");
            case OPEN_FILES -> {
                try (Stream<Path> files = Files.list(process.resolve("fd"))) {
                    yield files.count();
                }
            }
        };
    }

    private static long status(Path process, String field) throws IOException {
        return Files.readAllLines(process.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
