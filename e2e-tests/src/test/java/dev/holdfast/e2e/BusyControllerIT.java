package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    void theLeadersFollowOnlyWhenItsNodeHasProcessorTime() throws Exception {
        try (TestCluster cluster = TestCluster.withDatabase("busy", Duration.ofSeconds(10))) {
            Leaders leaders = new Leaders(cluster);
            // After this move, the next is 20 s away.
            leaders.scatter();
            cluster.awaitCalm();
            leaders.awaitTogether();
            long before = postponements(cluster);
            leaders.scatter();
            cluster.awaitCalm();
            List<Process> busy = new ArrayList<>();
            try {
                while (busy.size() < BUSY_PROGRAMS) {
                    // With the priority of a node. Linux may share the processors out by session.
                    String loop = "echo -10 >/proc/self/autogroup; while :; do :; done";
                    busy.add(new ProcessBuilder("nice", "-n", "-10", "setsid", "sh", "-c", loop).start());
                }
                cluster.await("the move is put off", Duration.ofSeconds(90), () -> postponements(cluster) > before + 2);
                assertThat(leaders.whoLeadsAll()).isEmpty();
            } finally {
                busy.forEach(Process::destroyForcibly);
            }

            leaders.awaitTogether();
            cluster.awaitCalm();
            assertThat(cluster.events(NodeLapsed.class)).isEmpty();
            cluster.proveSafety();
        }
    }

    private static long postponements(TestCluster cluster) {
        long count = 0;
        for (String node : cluster.machines().config().nodes()) {
            Path log = cluster.processes().folder().node(node).logs().resolve("node.log");
            try {
                count += Files.readAllLines(log).stream()
                        .filter(line -> line.contains("short of processor time"))
                        .count();
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
        return count;
    }
}
