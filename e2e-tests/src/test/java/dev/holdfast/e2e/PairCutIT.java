package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.load.Gap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Two of three nodes do not reach each other for a minute, and the third reaches both: each pair, while the guest's node is
 * the controller and leads everything, and while another one does. The guest's clients notice a failover at the most.
 * A node that does not reach the leader runs on the promises of the third.
 */
@Order(21)
@Tag("release")
@TestInstance(Lifecycle.PER_CLASS)
class PairCutIT {

    private static final Duration CUT = Duration.ofSeconds(60);
    /** The proof of a death, and what a start takes on a busy machine. */
    private static final Duration FAILOVER = Timing.FAST.silenceUntilFenced().plusSeconds(9);
    private static final List<List<String>> PAIRS = List.of(List.of("a", "b"), List.of("a", "c"), List.of("b", "c"));

    private TestCluster cluster;

    @BeforeAll
    void start() {
        cluster = TestCluster.withDatabase("pairs", Duration.ofSeconds(3));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void whileTheGuestsNodeLeads() throws Exception {
        cutEachPairWhileLed("a");
    }

    @Test
    void whileAnotherNodeLeads() throws Exception {
        cutEachPairWhileLed("b");
    }

    private void cutEachPairWhileLed(String by) throws Exception {
        List<String> tooLong = new ArrayList<>();
        for (List<String> pair : PAIRS) {
            new Leaders(cluster).gatherOn(by);
            if (!cluster.owner().equals("a")) {
                cluster.moveTo("a");
            }
            Duration silent = silentWhileCut(pair.getFirst(), pair.getLast());
            String line = "%s leads, the guest is on a, %s do not reach each other: silent for %.1f s, then on %s"
                    .formatted(by, String.join(" and ", pair), silent.toMillis() / 1000.0, cluster.owner());
            System.out.println(line);
            if (silent.compareTo(FAILOVER) > 0) {
                tooLong.add(line);
            }
            cluster.awaitCalm();
        }
        cluster.proveSafety();
        assertThat(tooLong).isEmpty();
    }

    private Duration silentWhileCut(String one, String other) throws Exception {
        cluster.beginLoad();
        cluster.cut(one, other);
        Thread.sleep(CUT);
        cluster.healLinks();
        Duration longest = cluster.load().check(Duration.ofSeconds(60)).longestGap().map(Gap::length).orElseThrow();
        cluster.load().close();
        return longest;
    }
}
