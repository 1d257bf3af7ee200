package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HostOrdersTest {

    @TempDir
    private Path root;

    @Test
    @Timeout(60)
    void aPowerOffKnowsItsCauseAndItsFailureLastsAsLongAsTheStop() throws Exception {
        NodeFolder folder = new NodeFolder(root);
        Files.createDirectories(folder.run());
        Files.createDirectories(folder.logs());
        HostFile allowed = HostFile.read(
                Files.writeString(folder.hostYaml(), "poweroff: if [ -n \"$HOLDFAST_BY_UPS\" ]; then exit 3; fi"));
        Plans stopped = Plans.NONE.with(
                Plans::stop,
                new ClusterStop(
                        "the UPS", false, true, true, ClusterStop.Stage.STOPPED, Duration.ZERO, Map.of("a", 1L)));
        HostOrders orders = new HostOrders("a", new Incarnation(1, 1), folder);

        while (!orders.outcome().isFailedPowerOff()) {
            orders.look(stopped, allowed, RebootCheck.Result.IS_NEEDED);
            Thread.sleep(10);
        }

        assertThat(orders.outcome().failure()).contains("ended with 3");
        orders.look(Plans.NONE, allowed, RebootCheck.Result.IS_NEEDED);
        assertThat(orders.outcome()).isEqualTo(HostOrders.Outcome.NONE);
    }

    @Test
    void aHostThatStoodStillDoesNotGoOffBeforeItHasReadTheNews() throws Exception {
        NodeFolder folder = new NodeFolder(root);
        Files.createDirectories(folder.run());
        Plans stopped = Plans.NONE.with(
                Plans::stop,
                new ClusterStop("ann", true, false, true, ClusterStop.Stage.STOPPED, Duration.ZERO, Map.of("a", 1L)));
        HostOrders orders = new HostOrders("a", new Incarnation(1, 1), folder);
        orders.look(stopped, HostFile.NONE, RebootCheck.Result.IS_NEEDED);
        orders.look(stopped, HostFile.NONE, RebootCheck.Result.IS_NEEDED);

        orders.lookAnew();
        orders.look(stopped, HostFile.NONE, RebootCheck.Result.IS_NEEDED);

        assertThat(folder.run().resolve("last-host-order")).doesNotExist();
    }

    @Test
    @Timeout(60)
    void aRebootWaitsUntilTheLogAnswersAndTheOthersAreLive() throws Exception {
        NodeFolder folder = new NodeFolder(root);
        Files.createDirectories(folder.run());
        Files.createDirectories(folder.logs());
        HostFile allowed = HostFile.read(Files.writeString(folder.hostYaml(), "reboot: exit 3"));
        Plans ordered = Plans.NONE.with(
                Plans::reboot,
                new RollingReboot(
                        "me", null, false, List.of("a"), RollingReboot.Stage.REBOOTING, 7, Duration.ZERO, 1, null));
        HostOrders orders = new HostOrders("a", new Incarnation(1, 1), folder);
        RebootCheck check = new RebootCheck("a");
        List<NodeState> live = List.of(NodeState.absent("b").with(Liveness.LIVE));
        List<NodeState> suspect = List.of(NodeState.absent("b").with(Liveness.SUSPECT));

        for (int look = 0; look < 3; look++) {
            check.acknowledged(5);
            orders.look(ordered, allowed, check.look(suspect, 6));
            // The log has taken no further report.
            orders.look(ordered, allowed, check.look(live, 7));
            // It has, but the decision maker is silent.
            check.acknowledged(7);
            for (int second = 0; second < 15; second++) {
                orders.look(ordered, allowed, check.look(live, 7));
            }
        }
        assertThat(orders.awaitsReboot()).isTrue();
        assertThat(folder.run().resolve("last-host-order")).doesNotExist();

        check.acknowledged(7);
        orders.look(ordered, allowed, check.look(live, 8));
        assertThat(orders.awaitsReboot())
                .as("the first news after a cut may be old")
                .isTrue();
        // The first late news begins the count anew. A log that stays slow is no failed one.
        for (long updates = 8; updates < 11; updates++) {
            for (int second = 0; second < 7; second++) {
                check.acknowledged(updates);
                orders.look(ordered, allowed, check.look(live, updates));
            }
            assertThat(orders.awaitsReboot()).isTrue();
            orders.look(ordered, allowed, check.look(live, updates + 1));
        }
        assertThat(orders.awaitsReboot()).isFalse();
        while (orders.outcome().failure() == null) {
            Thread.sleep(10);
        }
        assertThat(orders.outcome().failure()).contains("ended with 3");
    }
}
