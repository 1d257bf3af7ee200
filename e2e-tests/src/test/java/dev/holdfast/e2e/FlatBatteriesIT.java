package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a power cut, two of three hosts come back with a wrong clock. */
@Tag("release")
class FlatBatteriesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> FLAT = List.of("a", "b");

    @Test
    void aYearBehindTheGuestRunsAgainAndStatusNamesTheClocks() throws Exception {
        comeBack(Duration.ofDays(-365), "a", "its clock is behind");
    }

    @Test
    void tenYearsAheadTheyStillTakeTheNodeWhoseClockIsRight() throws Exception {
        comeBack(Duration.ofDays(3650), "c", "its clock has jumped");
    }

    private static void comeBack(Duration shift, String owner, String alert) throws Exception {
        ShiftedClock.needLibfaketime();
        try (TestCluster cluster = TestCluster.secured("flat-batteries-" + owner, Duration.ofSeconds(3))) {
            cluster.keepFromOthers();
            if (!cluster.owner().equals(owner)) {
                cluster.moveTo(owner);
            }
            long epoch = cluster.epoch();
            cluster.kill("a", "b", "c");

            cluster.start("c");
            for (String node : FLAT) {
                ShiftedClock.start(cluster, node, shift);
            }

            cluster.awaitAnsweringAgain(epoch);
            cluster.awaitLive("a", "b", "c");
            cluster.awaitReplicated();
            cluster.await("status names both clocks", PATIENCE, () -> {
                String status = cluster.holdfast("status").text().replaceAll("\\s+", " ");
                return FLAT.stream().allMatch(node -> status.contains("Node " + node + ": " + alert));
            });
            assertThat(cluster.holdfast("status").text()).doesNotContain("Node c: its clock");
            assertThat(cluster.owner()).isEqualTo(owner);
            cluster.proveSafety();
        }
    }
}
