package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.replay.Replay;
import dev.holdfast.core.alert.Subject;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.node.FillingDisk;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.journal.EntityCodec;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertsOnTheLogTest {

    @Test
    void aFailoverWithAlertsIsPublishedStoredAndReplayedAlike() {
        try (PlayedCluster cluster = PlayedCluster.started()) {
            ask(cluster, new OperatorCommand.EnableAlerts(null), null);
            cluster.failover();
            ask(cluster, new OperatorCommand.ClaimTrouble(Subject.node("a"), false), null);
            AlertOrdered order = cluster.last(AlertOrdered.class);
            cluster.send(
                    TopicCatalogue.FENCE_REPORTS,
                    order.node(),
                    new AlertReport(
                            order.node(),
                            order.incarnation(),
                            order.message().id(),
                            1,
                            true,
                            "mail",
                            PlayedCluster.NOW));
            cluster.beatFor(Duration.ofSeconds(2));
            ask(cluster, new OperatorCommand.SilenceAlerts(Duration.ofHours(1)), null);

            ClusterState folded = cluster.folded();
            assertThat(cluster.events())
                    .containsSubsequence(
                            "AlertsEnabled",
                            "NodeFenced",
                            "TroubleOpened",
                            "AlertOrdered",
                            "AlertAnswered",
                            "AlertOrdered");
            assertThat(cluster.bodies(TopicCatalogue.CLUSTER_STATE, ClusterView.class)
                            .getLast()
                            .attention())
                    .isEqualTo(folded.attention());
            assertThat(new EntityStore(
                                    cluster.driver.getKeyValueStore(QuorumTopology.STORE),
                                    new EntityCodec(cluster.codecs()))
                            .load()
                            .state())
                    .isEqualTo(folded);
            assertThat(new Replay(cluster.codecs())
                            .run(cluster.journalValues().iterator())
                            .isSound())
                    .isTrue();
        }
    }

    @Test
    void thatATroubleIsGoneIsPublishedOnce() {
        try (PlayedCluster cluster = PlayedCluster.started()) {
            ask(cluster, new OperatorCommand.EnableAlerts(null), null);
            cluster.poolIs("c", 99);
            cluster.beatFor(Duration.ofSeconds(4));
            cluster.poolIs("c", 10);
            cluster.beatFor(Duration.ofSeconds(3));
            int published = cluster.written(TopicCatalogue.CLUSTER_STATE).size();
            cluster.beatFor(Duration.ofSeconds(3));

            assertThat(cluster.bodies(TopicCatalogue.CLUSTER_STATE, ClusterView.class)
                            .getLast()
                            .attention()
                            .troubles())
                    .singleElement()
                    .matches(trouble -> trouble.isOpen() && trouble.wellSince() != null);
            assertThat(cluster.written(TopicCatalogue.CLUSTER_STATE)).hasSize(published);
        }
    }

    @Test
    void aDiskThatFillsIsPublishedOnceThoughNothingIsDecided() {
        try (PlayedCluster cluster = PlayedCluster.started()) {
            PoolHealth well = new PoolHealth("/volumes", PoolState.ONLINE, 100, 12, 0, null, "", List.of());
            PoolHealth logFills = well.withFilling(List.of(new FillingDisk("/log", 100, 85, 0, List.of())));
            cluster.poolIs("c", well);
            cluster.beatFor(Duration.ofSeconds(1));
            cluster.poolIs("c", logFills);
            cluster.beatFor(Duration.ofSeconds(3));

            assertThat(cluster.bodies(TopicCatalogue.CLUSTER_STATE, NodeState.class))
                    .extracting(NodeState::pool)
                    .containsOnlyOnce(logFills);
        }
    }

    @Test
    void whoeverIsRefusedFindsTheNodesAsTheDecisionMakerKnowsThem() {
        try (PlayedCluster cluster = PlayedCluster.started()) {
            ask(cluster, new OperatorCommand.ConfirmOff("a"), new Seen("cluster-1", null, null));

            assertThat(cluster.bodies(TopicCatalogue.CLUSTER_STATE, NodeState.class))
                    .containsAll(cluster.folded().nodes().values());
        }
    }

    private static void ask(PlayedCluster cluster, OperatorCommand.Request request, Seen seen) {
        cluster.send(
                TopicCatalogue.OPERATOR_COMMANDS,
                request.target(),
                new OperatorCommand(
                        request.getClass().getSimpleName(), "nightshift", "", PlayedCluster.NOW, request, seen));
    }
}
