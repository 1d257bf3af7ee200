package dev.holdfast.replication.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.DropAside;
import dev.holdfast.core.event.GuestEvent.GuestDeclared;
import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.HoldReplication;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.ReplicateNow;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderBacklogTest {

    private static final Incarnation LIFE = new Incarnation(1, 1);

    private static final GuestSpec SPEC = GuestSpec.builder()
            .set(GuestSpec::name, "db")
            .set(GuestSpec::command, List.of("db"))
            .set(GuestSpec::port, 1)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    private final OrderBacklog backlog = new OrderBacklog();

    @Test
    void thePresentRunComesFirstAndWhatWasAskedOfEarlierOnesIsOver() {
        GuestOrder drop = new DropAside("db", 0, "a", LIFE, "3", "asked");

        assertThat(open(now(1, "old"), last(1), drop, hold(1), start(1), start(4)))
                .containsExactly(start(4), drop);
    }

    @Test
    void theLastIncrementOfThePresentRunIsSentOnce() {
        assertThat(open(last(4), last(4), start(4))).containsExactly(start(4), last(4));
    }

    @Test
    void ofManySnapshotsOnlyTheNewestIsTakenAgainAndNoneFromBeforeAPause() {
        assertThat(open(start(4), now(4, "one"), now(4, "two"))).containsExactly(start(4), now(4, "two"));
        assertThat(open(start(4), now(4, "one"), hold(4))).containsExactly(start(4), hold(4));
    }

    @Test
    void aNamedSnapshotIsTakenOnceTheLogShowsThatItIsMissing() {
        assertThat(open(start(4), now(4, "snapshot:done"), now(4, "snapshot:open")))
                .containsExactly(start(4));
        assertThat(backlog.takeAwaited(_ -> Optional.empty())).isEmpty();
        Snapshot taken = new Snapshot("s", 4, 1, Duration.ZERO, "a", LIFE);
        GuestState guest = Stream.of(
                        new GuestDeclared("db", SPEC),
                        new StorageEvent.SnapshotNamed("db", named("done", taken)),
                        new StorageEvent.SnapshotNamed("db", named("open", null)))
                .reduce(ClusterState.EMPTY, Fold::apply, (_, last) -> last)
                .guests()
                .get("db");

        assertThat(backlog.takeAwaited(_ -> Optional.of(guest))).containsExactly(now(4, "snapshot:open"));
        assertThat(backlog.takeAwaited(_ -> Optional.of(guest))).isEmpty();
    }

    private List<GuestOrder> open(GuestOrder... orders) {
        IntStream.range(0, orders.length).forEach(offset -> backlog.add(orders[offset], offset));
        return backlog.takeOpen().stream().map(OrderBacklog.Entry::order).toList();
    }

    private static NamedSnapshot named(String name, Snapshot taken) {
        return new NamedSnapshot(name, NamedSnapshot.ORDER + name, "ann", Instant.EPOCH, false, taken, List.of());
    }

    private static StartGuest start(long epoch) {
        return new StartGuest("db", epoch, "a", LIFE, false, SPEC);
    }

    private static ReplicateNow now(long epoch, String command) {
        return new ReplicateNow("db", epoch, "a", LIFE, command);
    }

    private static HoldReplication hold(long epoch) {
        return new HoldReplication("db", epoch, "a", LIFE, true);
    }

    private static ReplicateFinal last(long epoch) {
        return new ReplicateFinal("db", epoch, "a", LIFE, "b", LIFE);
    }
}
