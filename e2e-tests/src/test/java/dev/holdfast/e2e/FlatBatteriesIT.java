package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a power cut, two of three hosts come back with a clock from before their certificates. */
@Tag("release")
class FlatBatteriesIT {

    private static final Duration YEAR_BEHIND = Duration.ofDays(-365);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> FLAT = List.of("a", "b");

    @Test
    void theGuestRunsAgainAndStatusNamesTheClocks() throws Exception {
        ShiftedClock.needLibfaketime();
        try (TestCluster cluster = TestCluster.secured("flat-batteries", Duration.ofSeconds(3))) {
            cluster.keepFromOthers();
            if (!cluster.owner().equals("a")) {
                cluster.moveTo("a");
            }
            long epoch = cluster.epoch();
            cluster.kill("a", "b", "c");

            cluster.start("c");
            for (String node : FLAT) {
                ShiftedClock.start(cluster, node, YEAR_BEHIND);
            }

            cluster.awaitAnsweringAgain(epoch);
            cluster.awaitLive("a", "b", "c");
            cluster.awaitReplicated();
            cluster.await("status names both clocks", PATIENCE, () -> {
                String status = cluster.holdfast("status").text().replaceAll("\\s+", " ");
                return FLAT.stream().allMatch(node -> status.contains("Node " + node + ": its clock is behind"));
            });
            assertThat(cluster.holdfast("status").text()).doesNotContain("Node c: its clock");
            assertThat(cluster.owner()).isEqualTo("a");
            cluster.proveSafety();
        }
    }
}
