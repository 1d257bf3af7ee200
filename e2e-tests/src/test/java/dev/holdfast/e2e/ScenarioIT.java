package dev.holdfast.e2e;

import dev.holdfast.simulator.scenario.Scenario;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stories that are told by the simulator in every build, told by real processes: the same files. CrashingGuestIT tells one
 * more of them.
 */
@Tag("release")
@Order(20)
class ScenarioIT {

    @Test
    void whatAScenarioExpectsOfRealProcessesHappensToThem() throws Exception {
        play("two-of-three-lost");
    }

    /** PullThePlugIT and FrozenAndCutIT do the same to them. */
    @ParameterizedTest
    @ValueSource(strings = {"owner-pulled", "cut-and-healed"})
    void soItDoesInOtherScenarios(String name) throws Exception {
        play(name);
    }

    private static void play(String name) throws Exception {
        Scenario scenario = RealStage.read(name);
        try (TestCluster cluster = RealStage.clusterOf(scenario)) {
            RealStage stage = RealStage.set(cluster, scenario);
            stage.play();
            cluster.awaitAnswering();
            cluster.awaitLive("a", "b", "c");
            cluster.awaitReplicated();
            stage.proveSafety();
        }
    }
}
