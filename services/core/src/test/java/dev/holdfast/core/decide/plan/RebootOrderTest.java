package dev.holdfast.core.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.RollingReboot.Stage;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Host a has the order to reboot, and has not acted yet. */
class RebootOrderTest {
    private final Cluster cluster = Cluster.ofThree();

    @BeforeEach
    void orderTheReboot() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        HostFacts facts = new HostFacts(new Usage(1000, 1L << 30), false, true, List.of(), UpsStatus.NONE, null);
        cluster.machines.forEach((name, machine) -> {
            cluster.report(new ReadinessReport(name, machine.incarnation, Duration.ZERO, 1L << 30, Map.of()));
            cluster.report(new HostReport(name, machine.incarnation, facts, null, Map.of(), 0, null));
        });
        cluster.ask(new OperatorCommand.RebootCluster(null, false));
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(stage()).isEqualTo(Stage.REBOOTING);
    }

    @Test
    void theOrderIsTakenBackWhileAnotherVoterIsSuspect() {
        suspect("b");
        assertThat(stage()).isEqualTo(Stage.UPDATED);

        cluster.beatsFor(Duration.ofSeconds(3));
        assertThat(stage()).isEqualTo(Stage.REBOOTING);
    }

    @Test
    void aHostThatHadBegunToRebootIsNotRebootedTwice() {
        suspect("b");
        cluster.reboot("a");
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.state().plans().reboot().left()).containsExactly("b", "c");
    }

    private void suspect(String node) {
        while (cluster.node(node).isLive()) {
            cluster.beatsFor(Duration.ofMillis(500), "a", "c");
        }
        cluster.beatsFor(Duration.ofMillis(1500), "a", "c");
        assertThat(cluster.node(node).liveness()).isEqualTo(Liveness.SUSPECT);
    }

    private Stage stage() {
        return cluster.state().plans().reboot().stage();
    }
}
