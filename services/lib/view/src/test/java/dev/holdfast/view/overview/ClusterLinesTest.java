package dev.holdfast.view.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ColdStart;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterLinesTest {

    private static final Incarnation LIFE = new Incarnation(2, 1);

    @Test
    void aColdStartNamesWhoIsAwaitedHowLongAndTheCommandThatWaitsNoLonger() {
        Overview overview = new Overview(
                state(), LastBeats.of(List.of(beat("a", 1, 10), beat("b", 2, 11), beat("a", 3, 20), beat("b", 4, 21))), Map.of());

        assertThat(ClusterLines.text("x", overview, "now")).anySatisfy(line -> assertThat(line).contains(
                "COLD START: waiting for c, for 170 s of log time at the most", "./holdfast guest accept-loss GUEST"));
    }

    private static ClusterState state() {
        ClusterSettings settings = new ClusterSettings(
                1, "cluster", "topic", List.of("a", "b", "c"), Timing.DEFAULT, Duration.ofSeconds(180), 3, "jo", "");
        ColdStart cold = new ColdStart(true, List.of("a", "b"), LogTimer.startingAfter(0));
        return new ClusterState(settings, 5, false, null, cold, 7, 0, List.of(), Map.of(), Map.of());
    }

    private static LastBeats.Beat beat(String node, long offset, long sentAtSeconds) {
        return new LastBeats.Beat(new Heartbeat(
                node, "topic", LIFE, "boot", offset, Map.of(), offset, offset, Duration.ofSeconds(sentAtSeconds),
                Duration.ofSeconds(10), Duration.ofSeconds(5), "process", 1, Map.of(), null), offset);
    }
}
