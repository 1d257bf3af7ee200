package dev.holdfast.operations.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.world.SteadyCluster;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A guest was moved to c and removed. A second removal was refused. */
class LeftDataTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Codecs CODECS = Codecs.derivingIds();
    private static final LeftData.Asked REMOVED = new LeftData.Asked("command-3", Instant.EPOCH, false);
    private static final LeftData.Asked REFUSED = new LeftData.Asked("command-4", Instant.EPOCH, false);
    private static final List<byte[]> JOURNAL = new ArrayList<>();

    private static int afterRemoval;

    @BeforeAll
    static void aGuestIsRemoved() {
        List<String> nodes = List.of("a", "b", "c");
        SteadyCluster cluster = new SteadyCluster(
                nodes, List.of(), Timing.DEFAULT, ClusterSettings.COLD_START_WAIT, "b", 1,
                new SimulatedJournal(CODECS, new CheckpointPlan(50, Duration.ofHours(1)), JOURNAL::add));
        nodes.forEach(cluster::powerOn);
        cluster.at(10 * SECOND, () -> cluster.declare(Guests.named("db")));
        cluster.at(30 * SECOND, () -> cluster.ask(new OperatorCommand.Switchover("db", "c")));
        cluster.at(50 * SECOND, () -> cluster.ask(new OperatorCommand.RemoveGuest("db", false)));
        cluster.at(65 * SECOND, () -> afterRemoval = JOURNAL.size());
        cluster.at(90 * SECOND, () -> cluster.ask(new OperatorCommand.RemoveGuest("db", false)));
        cluster.runUntil(95 * SECOND);
    }

    @Test
    void theDataIsFoundBehindARefusedRemoval() {
        assertThat(left(0, REMOVED, REFUSED).flatMap(EarlierData::newestOn)).contains("c");
    }

    @Test
    void aRefusedRemovalLeftNothing() {
        assertThat(left(afterRemoval, REFUSED)).isEmpty();
    }

    @Test
    void aRemovalThatTheJournalNoLongerReachesDemandsFresh() {
        assertThatThrownBy(() -> left(afterRemoval, REMOVED, REFUSED))
                .isInstanceOf(Failure.class).hasMessageContainingAll("does not reach back", "--fresh");
    }

    private static Optional<EarlierData> left(int keptFrom, LeftData.Asked... removals) {
        return LeftData.of("db", "db", List.of(removals), _ -> new Past(CODECS, JOURNAL.listIterator(keptFrom)))
                .map(LeftData.Left::data);
    }
}
