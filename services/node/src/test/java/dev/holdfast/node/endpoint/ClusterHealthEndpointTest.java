package dev.holdfast.node.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.wire.SlowDisk;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.HealthFacts;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Progress;
import dev.holdfast.core.state.Replication;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.node.endpoint.ClusterHealthEndpoint.Seen;
import dev.holdfast.node.service.Standstill;
import dev.holdfast.replication.CopyStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a node says of the whole cluster: its own lease tells how old that is. */
class ClusterHealthEndpointTest {

    private static final GuestSpec DB = GuestSpec.builder()
            .set(GuestSpec::name, "db")
            .set(GuestSpec::command, List.of("run"))
            .set(GuestSpec::environment, Map.of("LICENCE", "4711-0815"))
            .set(GuestSpec::volume, VolumeKind.DIRECTORY)
            .set(GuestSpec::port, 9000)
            .set(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT)
            .build();

    private static final Seen NOTHING = new Seen(Duration.ZERO, Map.of(), Map.of(), Map.of());

    private final ClusterState state = threeLiveNodes();

    @Test
    void whileItsHeartbeatsAreAcknowledgedItSaysWhatItHasRead() {
        assertThat(health(Duration.ofMillis(9_600)).headline()).isEqualTo("All is well: 3 nodes are live, 0 guests answer.");
    }

    @Test
    void withoutALeaseItCallsNothingLive() {
        assertThat(health(Duration.ZERO).isCurrent()).isFalse();
        assertThat(health(Duration.ZERO).headline()).startsWith("NOT WELL: No heartbeat for 10 s, longer than a lease (10 s)");
    }

    @Test
    void theLeaseOfADisarmedNodeDoesNotMakeOldDataCurrent() {
        assertThat(health(Disarming.LEASE.minusSeconds(1)).isCurrent()).isTrue();
        assertThat(health(Disarming.LEASE.minusSeconds(11)).isCurrent()).isFalse();
    }

    @Test
    void itNamesItsOwnDiskThatHangs() {
        Duration hangs = Duration.ofSeconds(40);
        List<SlowDisk> slow = List.of(new SlowDisk("b", "/data/b/kafka", hangs, hangs, ""));

        assertThat(ClusterHealthEndpoint.health(state, lease(Duration.ofMillis(9_600)), NOTHING, List.of(), slow).headline())
                .isEqualTo("NOT WELL: Node b: the disk of /data/b/kafka has not answered for 40 s.");
    }

    @Test
    void aGuestOfWhichNoCopyEverArrivedIsNotWell() {
        Runner runner = new Runner("a", new Incarnation(1, 1), 1);
        Replication.Target failed = new Replication.Target(0, Duration.ZERO, null, 3, "no route", null);
        GuestState db = new GuestState(
                "db", DB, RequestedState.STARTED, false, new GuestPhase.Running(runner, true, LogTimer.startingAfter(1)),
                List.of(runner), List.of(), null, Map.of(), Set.of("a"), null, Map.of(), null, null, 0, Attempts.NONE, null, null,
                false, new Replication(null, null, null, 0, 0, null, Map.of("b", failed), List.of()));
        CopyStatus none = new CopyStatus(
                "db", "b", Optional.empty(), 0, Duration.ZERO, 3, false, 0, 3, OptionalLong.empty());
        ClusterState withDb = ClusterView.of(state).with(new Progress(-1, 0), state.nodes(), Map.of("db", db));

        assertThat(ClusterHealthEndpoint.health(withDb, lease(Duration.ofSeconds(9)), NOTHING, List.of(none), List.of()).headline())
                .isEqualTo("NOT WELL: Guest db: 3 copies to b failed in a row: no route.");

        Seen forAnHour = new Seen(Duration.ZERO, Map.of(), Map.of("db", Duration.ofHours(1)), Map.of());
        assertThat(ClusterHealthEndpoint.health(withDb, lease(Duration.ofSeconds(9)), forAnHour, List.of(none), List.of()).headline())
                .startsWith("NOT WELL: Guest db has no copy younger than 60 m");
    }

    @Test
    void aJournalThatStandsStillMeansThatNobodyDecides() {
        Standstill journal = new Standstill();
        assertThat(journal.see(7, Duration.ofSeconds(100))).isZero();
        Seen seen = new Seen(journal.see(7, Duration.ofSeconds(130)), Map.of(), Map.of(), Map.of());

        assertThat(ClusterHealthEndpoint.health(state, lease(Duration.ofSeconds(9)), seen, List.of(), List.of()).headline())
                .startsWith("NOT WELL: Nothing was decided for 30 s");
        assertThat(journal.see(8, Duration.ofSeconds(160))).isZero();
    }

    @Test
    void itSaysWhyAGuestFailedWithoutTheValuesOfItsEnvironment() {
        GuestState db = new GuestState(
                "db", DB, RequestedState.STARTED, false, new GuestPhase.Errored("failed 3 times", null), List.of(), List.of(), null,
                Map.of(), Set.of(), null, Map.of(), null, null, 0, Attempts.NONE, null, null, false,
                new Replication(null, null, null, 0, 0, null, Map.of(), List.of()));
        ClusterState withDb = ClusterView.of(state).with(new Progress(-1, 0), state.nodes(), Map.of("db", db));
        Seen seen = new Seen(Duration.ZERO, Map.of(), Map.of(), Map.of("db", new HealthFacts.Failure("a", "4711-0815 has ended", false)));

        ClusterHealth health = ClusterHealthEndpoint.health(withDb, lease(Duration.ofSeconds(9)), seen, List.of(), List.of());
        assertThat(ClusterHealthEndpoint.text(health, withDb))
                .startsWith("NOT WELL: Guest db is in error: (masked) has ended")
                .doesNotContain("4711");
    }

    @Test
    void onPromisesItSaysThatItsGuestsRun() {
        ClusterHealth health =
                ClusterHealthEndpoint.health(state, promised(state.settings(), 95), NOTHING, List.of(), List.of());

        assertThat(ClusterHealthEndpoint.text(health, state))
                .startsWith("NOT WELL: The log takes no heartbeats of this node, and its guests run on promises")
                .contains("No heartbeat for 95 s")
                .doesNotContain("unknown");
        assertThat(promised(state.settings(), 95).whyNoGuests()).get().asString().contains("95 s. Its guests run on promises");
    }

    @Test
    void withProfileRapidAFailoverOfKafkaLeavesTheNodeHealthyAndAStallDoesNot() {
        ClusterSettings rapid = state.settings().with(Timing.RAPID);
        ClusterState read = state.withSettings(rapid);

        assertThat(promised(rapid, 4).whyNoGuests()).isEmpty();
        assertThat(ClusterHealthEndpoint.health(read, promised(rapid, 4), NOTHING, List.of(), List.of()).isCurrent()).isTrue();
        assertThat(promised(rapid, 8).whyNoGuests()).isPresent();
        assertThat(ClusterHealthEndpoint.health(read, promised(rapid, 8), NOTHING, List.of(), List.of()).isCurrent()).isFalse();
        OwnLease none = new OwnLease(rapid, Duration.ZERO, false, Optional.empty());
        assertThat(ClusterHealthEndpoint.health(read, none, NOTHING, List.of(), List.of()).isCurrent()).isFalse();
    }

    private static OwnLease promised(ClusterSettings settings, int unacknowledgedSeconds) {
        GuardReport report = new GuardReport(Map.of(), true, Map.of(), null);
        return new OwnLease(settings, Duration.ZERO, false, Optional.of(
                new PromiseStatus(report, Duration.ofSeconds(1), Duration.ofSeconds(unacknowledgedSeconds), true)));
    }

    private OwnLease lease(Duration margin) {
        return new OwnLease(state.settings(), margin, margin.isPositive(), Optional.empty());
    }

    private ClusterHealth health(Duration leaseMargin) {
        return ClusterHealthEndpoint.health(state, lease(leaseMargin), NOTHING, List.of(), List.of());
    }

    private static ClusterState threeLiveNodes() {
        ClusterState state = read(ClusterState.EMPTY, "cluster.settings", 0, new ClusterSettings(
                1, "cluster", "topic", List.of("a", "b", "c"), Timing.DEFAULT, Duration.ofSeconds(15), 3, "jo", "why"));
        int offset = 0;
        for (String node : List.of("a", "b", "c")) {
            state = read(state, "node.heartbeats", offset, new Heartbeat(
                    node, "topic", new Incarnation(1, 1), "boot", 1, Map.of(), 0, -1, Duration.ofSeconds(1),
                    Duration.ofSeconds(10), Duration.ofSeconds(5), "process", 1, Map.of(), null));
            offset++;
        }
        return state;
    }

    private static ClusterState read(ClusterState state, String topic, long offset, Message body) {
        boolean beats = topic.equals("node.heartbeats");
        return DecisionMaker.decide(state, new Input(new Position(topic, offset), beats, "a", body)).state();
    }
}
