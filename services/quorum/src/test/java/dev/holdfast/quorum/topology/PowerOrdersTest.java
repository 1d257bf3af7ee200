package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Power fencing through the topology: its records as bytes, its orders on their topic, its state in the view. */
class PowerOrdersTest {

    private static final String GUID = "a123456789abcdef0011223344556677";
    private static final FenceLevel BMC = new FenceLevel(
            "bmc", "fence_ipmilan", Map.of("ip", "10.77.9.11"), Map.of(), List.of(), Duration.ofSeconds(1));

    @Test
    void ordersStandOnFenceCommandsAndTheViewFollowsThem() {
        try (PlayedCluster cluster = new PlayedCluster()) {
            start(cluster);
            cluster.declare("db");
            cluster.startAsOrdered();
            cluster.send(TopicCatalogue.FENCE_REPORTS, "a", check("a", Power.UNKNOWN));
            cluster.send(TopicCatalogue.FENCE_REPORTS, "b", check("b", Power.ON));
            assertThat(cluster.events()).endsWith("RecordRefused");
            cluster.send(TopicCatalogue.FENCE_REPORTS, "a", check("b", Power.ON));

            cluster.crash("a");
            cluster.beatFor(Duration.ofSeconds(3));
            FenceNode cut = cluster.bodies(TopicCatalogue.FENCE_COMMANDS, FenceNode.class)
                    .getFirst();
            cluster.send(
                    TopicCatalogue.FENCE_REPORTS,
                    "a",
                    new FenceReport(
                            "a", cut.incarnation(), true, cut.by(), "", cut.order(), "bmc", Duration.ofMillis(700)));
            cluster.beatFor(Duration.ofSeconds(4));

            assertThat(cluster.events()).containsSubsequence("FenceNode", "PowerReadOff", "NodeFenced", "PowerOnNode");
            assertThat(cluster.bodies(TopicCatalogue.FENCE_COMMANDS, PowerOnNode.class))
                    .hasSize(1);
            assertThat(viewOfA(cluster)).isEqualTo(cluster.folded().node("a").fencing());
        }
    }

    @Test
    void theViewFollowsWhenHeartbeatsAloneEndTheMemoryOfACut() {
        try (PlayedCluster cluster = new PlayedCluster()) {
            start(cluster);
            cluster.send(TopicCatalogue.FENCE_REPORTS, "a", check("a", Power.UNKNOWN));
            cluster.send(TopicCatalogue.FENCE_REPORTS, "a", check("b", Power.ON));
            cluster.send(
                    TopicCatalogue.OPERATOR_COMMANDS,
                    "a",
                    new OperatorCommand("1", "ann", "", PlayedCluster.NOW, new OperatorCommand.CutPower("a", false)));
            for (int order = 0; order < 4; order++) {
                FenceNode cut = cluster.last(FenceNode.class);
                cluster.send(
                        TopicCatalogue.FENCE_REPORTS,
                        "a",
                        new FenceReport(
                                "a", cut.incarnation(), false, cut.by(), "no answer", cut.order(), "", Duration.ZERO));
            }
            assertThat(viewOfA(cluster).off()).isNotNull();

            cluster.beatFor(Duration.ofSeconds(16));

            assertThat(viewOfA(cluster).off()).isNull();
        }
    }

    private static void start(PlayedCluster cluster) {
        FencingSettings fencing = new FencingSettings(null, Duration.ofSeconds(1), null, Map.of("a", List.of(BMC)));
        cluster.send(
                TopicCatalogue.CLUSTER_SETTINGS,
                "cluster",
                new ClusterSettings(
                        1,
                        "cluster-1",
                        PlayedCluster.LOG_ID,
                        List.of("a", "b", "c"),
                        List.of(),
                        Timing.FAST,
                        ClusterSettings.COLD_START_WAIT,
                        ClusterSettings.SUSPECT_ROUNDS,
                        Map.of(),
                        "test",
                        "test",
                        Map.of(),
                        fencing,
                        null));
        cluster.beatFor(Duration.ofSeconds(2));
    }

    private static NodeFencing viewOfA(PlayedCluster cluster) {
        List<NodeState> views = cluster.bodies(TopicCatalogue.CLUSTER_STATE, NodeState.class);
        return views.reversed().stream()
                .filter(node -> node.name().equals("a"))
                .findFirst()
                .orElseThrow()
                .fencing();
    }

    private static FenceCheck check(String by, Power power) {
        return new FenceCheck(
                "a", "bmc", by, BMC.digest(), power, GUID, Duration.ofMillis(200), "", PlayedCluster.NOW, null);
    }
}
