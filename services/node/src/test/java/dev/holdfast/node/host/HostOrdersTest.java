package dev.holdfast.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.Plans;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
            orders.look(stopped, allowed);
            Thread.sleep(10);
        }

        assertThat(orders.outcome().failure()).contains("ended with 3");
        orders.look(Plans.NONE, allowed);
        assertThat(orders.outcome()).isEqualTo(HostOrders.Outcome.NONE);
    }
}
