package dev.holdfast.console.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.security.AccessReport;
import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.health.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SideReaderTest {

    private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
    private static final String HUNG = "/data/kafka\t9000\t9000\n/data/pool\t0\t2\n";

    @Test
    void aSlowDiskCountsUnlessItsNodeNamesAnotherCluster() {
        List<SlowDisk> disks = Stream.of(
                        slow("a", SlowDisk.served(HUNG, "east")),
                        slow("b", SlowDisk.served(HUNG, "west")),
                        slow("c", HUNG))
                .flatMap(List::stream)
                .toList();

        assertThat(SideReader.findings("east", disks, Map.of(), NOW))
                .extracting(Finding::subject)
                .containsExactly("a", "c");
    }

    @Test
    void anExpiredCertificateCountsUnlessItsNodeNamesAnotherCluster() {
        String older = "1\t2026-02-01T00:00:00Z\t2026-01-01T00:00:00Z\ttrue\t2036-01-01T00:00:00Z\t1\ttrue\n";
        Map<String, AccessReport> reports = Map.of(
                "a",
                expired("east"),
                "b",
                expired("west"),
                "c",
                AccessReport.parse(older).orElseThrow());

        assertThat(SideReader.findings("east", List.of(), reports, NOW))
                .extracting(Finding::subject)
                .containsExactly("a", "c");
    }

    private static List<SlowDisk> slow(String node, String text) {
        return SlowDisk.among(node, text, Duration.ofSeconds(1));
    }

    private static AccessReport expired(String clusterId) {
        Instant end = NOW.minusSeconds(1);
        String line =
                new AccessReport(1, end, end, true, NOW.plus(Duration.ofDays(3_000)), 1, true, clusterId, true).line();
        return AccessReport.parse(line).orElseThrow();
    }
}
