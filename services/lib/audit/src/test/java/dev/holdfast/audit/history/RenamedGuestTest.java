package dev.holdfast.audit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.replay.Replay;
import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand.RenameGuest;
import dev.holdfast.core.message.OperatorCommand.RequestStop;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.journal.CheckpointPlan;
import dev.holdfast.simulator.journal.SimulatedJournal;
import dev.holdfast.simulator.scenario.Guests;
import dev.holdfast.simulator.world.SteadyCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The guest db is moved to c and renamed to shop. Then a new guest db is added. */
class RenamedGuestTest {

    private static final long SECOND = 1_000_000_000L;
    private static final List<byte[]> JOURNAL = new ArrayList<>();

    private final History history = History.of(RenamedGuestTest::past);

    @BeforeAll
    static void aGuestIsRenamed() {
        List<String> nodes = List.of("a", "b", "c");
        SteadyCluster cluster = new SteadyCluster(
                nodes,
                List.of(),
                Timing.DEFAULT,
                ClusterSettings.COLD_START_WAIT,
                "b",
                1,
                new SimulatedJournal(Recorded.CODECS, new CheckpointPlan(50, Duration.ofHours(1)), JOURNAL::add));
        nodes.forEach(cluster::powerOn);
        cluster.at(10 * SECOND, () -> cluster.declare(Guests.named("db")));
        cluster.at(30 * SECOND, () -> cluster.ask(new Switchover("db", "c")));
        cluster.at(45 * SECOND, () -> cluster.ask(new RequestStop("db")));
        cluster.at(50 * SECOND, () -> cluster.ask(new RenameGuest("db", "shop", false)));
        cluster.at(
                55 * SECOND,
                () -> cluster.declare(Guests.named("db").with(GuestSpec::requestedState, RequestedState.STOPPED)));
        cluster.runUntil(60 * SECOND);
    }

    private static Past past() {
        return new Past(Recorded.CODECS, JOURNAL.iterator());
    }

    @Test
    void itsReceiptIsFoundUnderItsNewNameAlone() {
        assertThat(history.receipt("shop").orElseThrow().to().node()).isEqualTo("c");
        assertThat(history.receipt("db")).isEmpty();
    }

    @Test
    void whyTellsWhatHappenedUnderItsOldName() {
        assertThat(chain("shop")).contains("PromoteReplica", "GuestRenamed").doesNotContain("GuestDeclared");
        assertThat(chain("db")).containsExactly("GuestDeclared");
    }

    @Test
    void itsLaneGoesOn() {
        Lanes lanes = Lanes.of(past(), Instant.MIN, Instant.MAX, "shop"::equals);

        assertThat(lanes.lanes()).hasSize(1);
        assertThat(lanes.lanes().getFirst().spans()).anyMatch(span -> span.kind() == Lanes.Kind.WELL);
        assertThat(lanes.marks())
                .filteredOn(mark -> mark.summary().startsWith("db declared"))
                .hasSize(1);
    }

    @Test
    void theJournalReplaysWithItsCheckpoints() {
        assertThat(new Replay(Recorded.CODECS).run(JOURNAL.iterator()).mismatches())
                .isZero();
    }

    private List<String> chain(String guest) {
        return history.why(Instant.MAX, why -> why.named(guest).orElseThrow()).chain().stream()
                .map(told -> told.decision().event().getClass().getSimpleName())
                .toList();
    }
}
