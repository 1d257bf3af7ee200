package dev.holdfast.audit.fold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.OperatorCommand.RemoveGuest;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.world.SteadyCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A guest was moved to c and removed, and asked to be removed once more when it was gone. */
class RemovalTest {

    private static final long SECOND = 1_000_000_000L;
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String REMOVED = "command-3";
    private static final String GONE = "command-4";

    private final List<byte[]> journal = journal();

    private static List<byte[]> journal() {
        List<byte[]> values = new ArrayList<>();
        SteadyCluster cluster = new SteadyCluster(
                NODES, List.of(), Timing.DEFAULT, ClusterSettings.COLD_START_WAIT, "b", 1,
                new SimulatedJournal(Recorded.CODECS, new CheckpointPlan(200, Duration.ofHours(1)), values::add));
        NODES.forEach(cluster::powerOn);
        cluster.at(10 * SECOND, () -> cluster.declare(Guests.named("db")));
        cluster.at(60 * SECOND, () -> cluster.ask(new Switchover("db", "c")));
        cluster.at(120 * SECOND, () -> cluster.ask(new RemoveGuest("db", false)));
        cluster.at(150 * SECOND, () -> cluster.ask(new RemoveGuest("db", false)));
        cluster.runUntil(160 * SECOND);
        return values;
    }

    @Test
    void itsNewestDataIsWhereItRanLast() {
        EarlierData left = find(REMOVED).orElseThrow();

        assertThat(left.newestOn()).contains("c");
        assertThat(left.copies()).containsKeys("a", "b");
    }

    @Test
    void aRemovalThatWasRefusedLeftNothing() {
        assertThat(find(GONE)).isEmpty();
    }

    private Optional<EarlierData> find(String command) {
        return Removal.find(new Past(Recorded.CODECS, journal.iterator()), command, "db").left();
    }
}
