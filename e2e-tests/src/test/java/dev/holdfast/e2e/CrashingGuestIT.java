package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.GuestErrored;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A database under load that is killed again and again on healthy nodes: what its restart policy says, step by step as
 * the scenario tells it, and nothing is lost.
 */
@Tag("long")
@Order(20)
class CrashingGuestIT {

    @Test
    void aCrashIsFollowedByARestartInPlaceThenByARelocationThenByAnErrorThatAPersonClears() throws Exception {
        Scenario scenario = RealStage.read("guest-crashes");
        try (TestCluster cluster = RealStage.clusterOf(scenario)) {
            RealStage stage = RealStage.set(cluster, scenario);
            int moved = cluster.events(GuestRecovered.class).size();
            cluster.beginLoad();

            stage.play();

            List<String> where = cluster.events(GuestRecovered.class).stream()
                    .skip(moved)
                    .map(GuestRecovered::node)
                    .toList();
            assertThat(where).hasSize(4);
            assertThat(where.get(1)).as("where it answers after the second crash").isNotEqualTo(where.get(0));
            assertThat(where.get(2)).as("restarts count anew after a relocation").isEqualTo(where.get(1));
            assertThat(cluster.events(GuestErrored.class)).hasSize(1);

            LoadReport report = cluster.load().check(Duration.ofSeconds(60));
            assertThat(report.rowsLost()).as("rows lost").isZero();
            assertThat(report.rowsCorrupt()).as("corrupt rows").isZero();
            assertThat(cluster.events(NodeFenced.class)).as("fencings").isEmpty();
            stage.proveSafety();
        }
    }
}
