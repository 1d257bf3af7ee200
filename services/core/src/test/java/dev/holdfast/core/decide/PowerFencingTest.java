package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Liveness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a fence agent says counts only as the answer to an order, and without levels there is none. */
class PowerFencingTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReportThatNobodyAskedForIsRefusedInSight(boolean confirmedOff) {
        // Given a guest on a node that beats
        Cluster cluster = Cluster.withDbOnA();
        cluster.mark();

        // When somebody says that this node has no power
        cluster.read("fence.reports", "a", report("a", cluster.machine("a").incarnation, confirmedOff));

        // Then that is all that comes of it
        assertThat(cluster.events()).containsExactly(
                new ClusterEvent.RecordRefused("fence.reports", 0, "nobody asked b to cut the power of a"));
        assertThat(cluster.db().mayRunOn("a")).isTrue();
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.LIVE);
    }

    @Test
    void neitherDoesItFenceANodeThatIsSilent() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.crashUntilSuspect("a");
        cluster.mark();

        cluster.read("fence.reports", "a", report("a", cluster.machine("a").incarnation, true));

        assertThat(cluster.events()).hasSize(1).hasOnlyElementsOfType(ClusterEvent.RecordRefused.class);
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    private static FenceReport report(String node, Incarnation incarnation, boolean confirmedOff) {
        return new FenceReport(node, incarnation, confirmedOff, "b", "status reads off");
    }
}
