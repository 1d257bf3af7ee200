package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.view.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Certificates that last two minutes, for six minutes. {@code -Dlifetime=10m -Dminutes=60} is the long form. */
@Tag("release")
class ShortCertificatesIT {

    @Test
    void theClusterRenewsThemByItselfAndFailsOverInBetween() throws Exception {
        String lifetime = System.getProperty("lifetime", "2m");
        Duration half = Duration.ofMinutes(Long.getLong("minutes", 6)).dividedBy(2);
        try (TestCluster cluster = TestCluster.secured("short-certificates", Duration.ofSeconds(30))) {
            cluster.holdfast(ExitCode.OK, "security", "lifetime", lifetime);
            Map<String, Set<Instant>> ends = new TreeMap<>();
            watch(cluster, half, ends);

            String lost = cluster.owner();
            cluster.kill(lost);
            cluster.awaitAnsweringElsewhere(lost);
            cluster.start(lost);
            cluster.awaitLive(lost);
            watch(cluster, half, ends);

            cluster.awaitAnswering();
            cluster.awaitReplicated();
            System.out.println("certificates of each broker: " + ends);
            long needed = half.multipliedBy(2).dividedBy(DurationText.parse(lifetime).orElseThrow());
            assertThat(ends.values()).hasSize(3).allSatisfy(seen -> assertThat(seen).hasSizeGreaterThan((int) needed));
            cluster.proveSafety();
            cluster.proveNobodyFencedBut(lost);
        }
    }

    private static void watch(TestCluster cluster, Duration time, Map<String, Set<Instant>> ends) throws Exception {
        ClusterFolder folder = new ClusterFolder(cluster.machines().data());
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; Thread.sleep(5000)) {
            for (String node : cluster.machines().config().nodes()) {
                Map<String, Instant> now = folder.node(node).secrets().certificates();
                assertThat(now.values()).as("certificates of " + node).allMatch(Instant.now()::isBefore);
                ends.computeIfAbsent(node, _ -> new TreeSet<>()).add(now.get("broker"));
            }
        }
    }
}
