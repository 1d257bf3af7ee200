package dev.holdfast.core.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.Progress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RulesVersionTest {

    @Test
    void aLogThatStatesNoVersionHasTheRulesOfItsRelease() {
        Cluster cluster = Cluster.ofThree();
        assertThat(cluster.state().rulesInForce()).isEqualTo(RulesVersion.V2);

        NodeReports.ready(cluster);

        assertThat(cluster.state().rulesInForce()).isEqualTo(RulesVersion.V3);
        assertThat(cluster.state().hasRules(RulesVersion.V4)).isFalse();
    }

    @Test
    void aNewClusterDecidesItsFirstSettingsByTheRulesThatItsInitStated() {
        Cluster cluster = Cluster.withoutSettings("a", "b", "c");

        raise(cluster, RulesVersion.V4);
        cluster.read("cluster.settings", "cluster", cluster.settings(1, Cluster.TIMING));
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(cluster.events().getFirst()).isEqualTo(new ClusterEvent.RulesRaised(RulesVersion.V4, "ann"));
        assertThat(cluster.state().hasRules(RulesVersion.V3)).isTrue();
        assertThat(cluster.state().liveVoters()).isEqualTo(3);
    }

    @Test
    void theVersionIsRaisedOnceAndNeverLowered() {
        Cluster cluster = Cluster.ofThree();

        raise(cluster, RulesVersion.V3);
        assertThat(cluster.state().rulesInForce()).isEqualTo(RulesVersion.V2);
        raise(cluster, RulesVersion.V4);
        raise(cluster, RulesVersion.V4);
        raise(cluster, RulesVersion.V2);

        assertThat(cluster.events(ClusterEvent.RulesRaised.class)).hasSize(1);
        assertThat(cluster.state().rulesInForce()).isEqualTo(RulesVersion.V4);
    }

    @Test
    void theNextDecisionMakerFindsTheVersionInTheStoredState() {
        Cluster cluster = Cluster.ofThree();
        raise(cluster, RulesVersion.V4);

        ClusterState state = cluster.state();

        assertThat(ClusterView.of(state)
                        .with(Progress.of(state), state.nodes(), state.guests())
                        .rulesInForce())
                .isEqualTo(RulesVersion.V4);
    }

    private static void raise(Cluster cluster, RulesVersion version) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(version, "ann"));
    }
}
