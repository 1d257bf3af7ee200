package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cli.local.Waiting;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.node.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with access control on a machine whose cores are all busy: after a stall, all its TLS connections are made anew at once. */
@Tag("bench")
class StalledClusterIT {

    private static final int STALLS = 3;

    private final List<Process> busy = new ArrayList<>();

    @AfterEach
    void freeTheCores() {
        busy.forEach(Process::destroyForcibly);
    }

    @Test
    void noLeaseIsLost() throws IOException {
        try (TestCluster cluster = TestCluster.secured("stalled", Duration.ofSeconds(30))) {
            long epoch = cluster.epoch();
            for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
                // A session each, as nodes have: Linux shares the cores among sessions first (sched(7), autogroup).
                busy.add(new ProcessBuilder("setsid", "sh", "-c", "while kill -0 $PPID; do :; done").start());
            }
            for (int stall = 0; stall < STALLS; stall++) {
                cluster.stallAll();
                Waiting.pause(Timing.DEFAULT.leaseAndWd());
            }
            freeTheCores();
            cluster.awaitCalm();
            assertThat(cluster.events(NodeLapsed.class)).isEmpty();
            assertThat(cluster.epoch()).isEqualTo(epoch);
            cluster.proveSafety();
        }
    }
}
