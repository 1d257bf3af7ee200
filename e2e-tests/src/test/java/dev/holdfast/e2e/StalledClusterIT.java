package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.NodeEvent.NodeLapsed;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with access control whose log stands still, so that its clients make their TLS connections anew all at once. */
@Tag("release")
class StalledClusterIT {

    private static final int STALLS = 3;
    private static final int PULLS = 3;

    private final List<Process> busy = new ArrayList<>();

    @AfterEach
    void freeTheCores() {
        busy.forEach(Process::destroyForcibly);
    }

    @Test
    void noLeaseIsLostOnABusyMachine() throws IOException {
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

    /** Connections with TLS are given longer, also those to a node that is dead. */
    @Test
    void theOthersKeepTheirLeasesWhenTheNodeThatLeadsEverythingFallsSilent() {
        try (TestCluster cluster = TestCluster.secured("silent-leader", Duration.ofSeconds(30))) {
            for (int pull = 0; pull < PULLS; pull++) {
                String leader = new Leaders(cluster).awaitTogether();
                int lapses = cluster.events(NodeLapsed.class).size();
                cluster.silenceAndKill(leader);
                cluster.awaitLiveness(leader, Liveness.FENCED);
                cluster.healLinks();
                cluster.start(leader);
                cluster.awaitCalm();
                assertThat(cluster.events(NodeLapsed.class).stream().skip(lapses))
                        .allMatch(lapse -> lapse.node().equals(leader));
            }
            assertThat(cluster.events(NodeFenced.class)).hasSize(PULLS);
            cluster.proveSafety();
        }
    }
}
