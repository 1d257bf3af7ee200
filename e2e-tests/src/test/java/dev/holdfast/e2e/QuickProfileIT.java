package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdfast.core.decide.membership.GapRules;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.MeasuredGap;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.view.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Profile quick on a real cluster: first with the constant, then with the gap that rehearsed losses have shown. */
@Tag("release")
class QuickProfileIT {

    @Test
    @Timeout(25 * 60)
    void theLeaseFollowsFromRehearsedLosses() {
        try (TestCluster cluster = TestCluster.ofItsOwn("quick", Blueprint.of(3, "fast"), machines -> {})) {
            assertThat(cluster.holdfast(ExitCode.OK, "settings", "set", "--profile", "quick", "--check"))
                    .contains("lease\t7 s -> 6 s");
            assertThat(cluster.holdfast(ExitCode.FAILED, "settings", "set", "--profile", "quick", "lease=5s"))
                    .contains("at least 6 s");

            System.out.println(
                    cluster.holdfast(ExitCode.OK, "settings", "rehearse", "--runs", "" + MeasuredGap.ENOUGH, "--yes"));

            JsonNode shown = cluster.json(ExitCode.OK, "settings", "gap").getFirst();
            assertThat(shown.get("rehearsed").asInt()).isEqualTo(MeasuredGap.ENOUGH);
            assertThat(cluster.events(NodeFenced.class)).hasSize(MeasuredGap.ENOUGH);
            cluster.holdfast(ExitCode.OK, "settings", "set", "--profile", "quick");
            MeasuredGap measured = GapRules.measured(cluster.state().orElseThrow());
            ClusterSettings settings = cluster.state().orElseThrow().settings();
            assertThat(settings.gap()).isEqualTo(measured);
            assertThat(settings.timing())
                    .isEqualTo(Timing.QUICK.withLease(TimingRule.leaseFor(Timing.QUICK, measured)));
            cluster.awaitCalm();
            cluster.proveSafety();
        }
    }
}
