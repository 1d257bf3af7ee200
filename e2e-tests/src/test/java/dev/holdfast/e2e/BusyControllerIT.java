package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other programs take the processors just when the leaders should follow the controller. */
@Order(25)
@Tag("release")
class BusyControllerIT {

    private static final int BUSY_PROGRAMS = 2 * Runtime.getRuntime().availableProcessors();

    @Test
    void theLeadersFollowAndNoLeaseIsLost() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("busy", Duration.ofSeconds(10))) {
            Leaders leaders = new Leaders(cluster);
            leaders.scatter();
            cluster.awaitCalm();
            List<Process> busy = new ArrayList<>();
            try {
                while (busy.size() < BUSY_PROGRAMS) {
                    // With the priority of a node. Linux may share the processors out by session.
                    String loop = "echo -10 >/proc/self/autogroup; while :; do :; done";
                    busy.add(new ProcessBuilder("nice", "-n", "-10", "setsid", "sh", "-c", loop).start());
                }
                leaders.awaitTogether();
            } finally {
                busy.forEach(Process::destroyForcibly);
            }

            cluster.awaitCalm();
            assertThat(cluster.events(NodeLapsed.class)).isEmpty();
            cluster.proveSafety();
        }
    }
}
