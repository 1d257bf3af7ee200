package dev.holdfast.core.decide.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.health.SupervisionFindings;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.DeleteSnapshot;
import dev.holdfast.core.message.OperatorCommand.RollBack;
import dev.holdfast.core.message.OperatorCommand.TakeSnapshot;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotRulesTest {

    private final Cluster cluster = Cluster.withDbOnA();

    private Snapshot take(String name, boolean beforeUpdate, String... targets) {
        cluster.ask(new TakeSnapshot("db", name, beforeUpdate));
        GuestEvent.ReplicateNow order = cluster.last(GuestEvent.ReplicateNow.class);
        Snapshot snapshot = cluster.orders.snapshot(order.epoch(), order.node());
        cluster.report(new ReplicaReport.SnapshotTaken(
                "db", order.node(), order.incarnation(), snapshot, 0, false, 0, null, null, order.command()));
        for (String target : targets) {
            cluster.orders.arrived("db", target, cluster.node(target).incarnation(), snapshot);
        }
        return snapshot;
    }

    private String refused(OperatorCommand.Request request) {
        ClusterEvent.CommandAnswered answer = cluster.ask("ann", request, null);
        assertThat(answer.accepted()).as(answer.answer()).isFalse();
        return answer.answer();
    }

    @Test
    void aRollbackFollowsItsGuestToAnotherNodeAndHappensOnce() {
        Snapshot taken = take("good", false, "b", "c");
        cluster.ask(new RollBack("db", "good"));
        assertThat(refused(new DeleteSnapshot("db", "good"))).contains("--cancel");
        cluster.orders.forgetAll();
        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();

        GuestEvent.StartGuest start = cluster.last(GuestEvent.StartGuest.class);
        assertThat(start.node()).isNotEqualTo("a");
        assertThat(start.replacement().snapshot()).isEqualTo(taken.id());
        assertThat(cluster.db().rollback()).isEmpty();
        assertThat(cluster.db().snapshot("good").orElseThrow().nodes()).containsExactly("a", "b", "c");
    }

    @Test
    void theCheckOfARollbackNamesTheSnapshotToItsNodeAndStopsNothing() {
        Snapshot taken = take("good", false, "b");

        cluster.ask(new OperatorCommand.RequestAction("db", GuestAction.CHECK_ROLLBACK, null, "good"));

        assertThat(cluster.last(GuestEvent.PerformAction.class).snapshot()).isEqualTo(taken.id());
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(refused(new OperatorCommand.RequestAction("db", GuestAction.CHECK_ROLLBACK, null)))
                .contains("its snapshots are [good]");
    }

    @Test
    void aSnapshotThatLacksFilesGetsNoName() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new TakeSnapshot("db", "good", false));
        GuestEvent.ReplicateNow asked = cluster.last(GuestEvent.ReplicateNow.class);
        Snapshot taken = cluster.orders.snapshot(asked.epoch(), "a");

        cluster.report(new ReplicaReport.SnapshotTaken(
                "db", "a", asked.incarnation(), taken, 0, false, 0, null, "not copied: 'mail'", asked.command()));

        assertThat(cluster.db().snapshots()).isEmpty();
        assertThat(cluster.last(StorageEvent.SnapshotReleased.class).summary()).contains("'mail'");
    }

    @Test
    void aRollbackThatCouldNotHappenStopsNothing() {
        take("alone", false);
        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();
        cluster.mark();

        assertThat(refused(new RollBack("db", "alone"))).contains("only on [a]");
        assertThat(refused(new RollBack("db", "other"))).contains("its snapshots are [alone]");
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aStoppedGuestIsSnapshottedAndItsRollbackCanBeCancelled() {
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        cluster.ask(new TakeSnapshot("db", "cold", false));
        cluster.orders.carryOutAll();
        assertThat(cluster.db().snapshot("cold").orElseThrow().nodes()).containsExactly("a", "b");

        cluster.ask(new RollBack("db", "cold"));
        assertThat(cluster.db().rollback()).contains("cold");
        cluster.ask(new RollBack("db", null));
        cluster.ask(new OperatorCommand.RequestStart("db"));
        assertThat(cluster.last(GuestEvent.StartGuest.class).replacement()).isNull();
        assertThat(refused(new RollBack("db", "cold"))).contains("is starting");
    }

    @Test
    void namesAreCheckedAndLimitedAndADroppedOneIsFreeAgain() {
        cluster.ask(new TakeSnapshot("db", "s0", false));
        GuestEvent.ReplicateNow order = cluster.last(GuestEvent.ReplicateNow.class);
        cluster.report(new ReplicaReport.SnapshotDropped(
                "db", "a", order.incarnation(), order.epoch(), 0, "no room", null, order.command()));
        assertThat(cluster.last(StorageEvent.SnapshotReleased.class).summary()).contains("was not taken: no room");

        IntStream.range(0, NamedSnapshot.MOST).forEach(number -> take("s" + number, false));
        assertThat(refused(new TakeSnapshot("db", "s0", false))).contains("already has");
        assertThat(refused(new TakeSnapshot("db", "a b", false))).contains("1 to 40");
        assertThat(refused(new TakeSnapshot("db", "more", false))).contains("the limit");
    }

    @Test
    void theAlertOffersTheRollbackUntilTheGuestAnswersAgain() {
        cluster.ask(new OperatorCommand.EnableAlerts(Duration.ofSeconds(1)));
        cluster.report(new ReadinessReport("a", cluster.node("a").incarnation(), Duration.ZERO, 1L << 30, Map.of()));
        take("good", true, "b");
        cluster.ask(new OperatorCommand.BeginGuestMaintenance("db", Duration.ofSeconds(5)));
        cluster.orders.answers("db", false);
        assertThat(SupervisionFindings.failedUpdate(cluster.db())).isEmpty();

        cluster.beatsFor(Duration.ofSeconds(20));
        assertThat(cluster.state().attention().toString()).contains("guest rollback db good");

        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(10));
        cluster.orders.carryOutAll();
        cluster.orders.answers("db", true);
        cluster.orders.answers("db", false);
        assertThat(SupervisionFindings.failedUpdate(cluster.db())).isEmpty();
    }

    @Test
    void anActionIsAnsweredOnlyByTheNodeThatWasAsked() {
        assertThat(refused(new OperatorCommand.RequestAction("db", GuestAction.RESET, null)))
                .contains("not a virtual machine");
        assertThat(refused(new OperatorCommand.RequestAction("db", GuestAction.LOG, "key")))
                .contains("SHA-256");
        cluster.mark();
        String id = cluster.ask(new OperatorCommand.RequestAction("db", GuestAction.LOG, "0".repeat(64)));
        for (String node : List.of("b", "a", "a")) {
            cluster.report(new GuestReport.ActionPerformed(
                    "db", 1, node, cluster.node(node).incarnation(), Duration.ZERO, id, true, "from " + node));
        }
        assertThat(cluster.events(ClusterEvent.CommandAnswered.class))
                .extracting(ClusterEvent.CommandAnswered::answer)
                .containsExactly("from a");
    }

    @Test
    void aRollbackGoesWhereItsSnapshotIs() {
        take("good", false, "c");
        take("newer", false, "b");
        cluster.ask(new RollBack("db", "good"));
        cluster.orders.forgetAll();
        cluster.crashUntilFenced("a");

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).node()).isEqualTo("c");
    }

    @Test
    void anOldNamedSnapshotIsNoReplicaOfANewTarget() {
        Snapshot old = take("old", false);
        Snapshot newest = take("new", false);
        ClusterState state = Observation.replicaGone(cluster.state(), "db", "c");

        for (Snapshot arrived : List.of(old, newest)) {
            state = Observation.replicated(
                    state,
                    new ReplicaReport.Replicated(
                            "db", "c", cluster.node("c").incarnation(), arrived, 0, Duration.ZERO, null));
            assertThat(state.guests().get("db").replicas().containsKey("c")).isEqualTo(arrived.equals(newest));
        }
    }
}
