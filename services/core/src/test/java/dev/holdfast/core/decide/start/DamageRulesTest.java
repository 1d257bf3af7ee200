package dev.holdfast.core.decide.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DamageRulesTest {

    private static final String MISSING = "/data/volumes/db/live is missing";

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void aGuestWhoseVolumeIsMissingStartsFromAReplicaAndTheLossIsStated() {
        newestRules();

        crashAndRefuse();
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("b");
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss()).isPositive();
    }

    @Test
    void underOlderRulesItIsTriedInPlace() {
        crashAndRefuse();
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.startedOn()).isEqualTo("a");
    }

    @Test
    void aLossBeyondTheLimitWaitsForAPersonWhoIsHeard() {
        newestRules();
        limitLoss();

        crashAndRefuse();
        assertThat(cluster.db().waiting().reason()).contains(MISSING, "maxDataLoss");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("b");
    }

    @Test
    void anAcceptedLossCoversNoOlderReplica() {
        newestRules();
        cluster.replicated("db", "b");
        limitLoss();
        crashAndRefuse();
        cluster.ask(new OperatorCommand.AcceptLoss("db"));

        cluster.orders.promoteFailed(cluster.last(GuestEvent.PromoteReplica.class));
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.events(GuestEvent.PromoteReplica.class))
                .extracting("node")
                .containsExactly("b");
        assertThat(cluster.db().waiting().reason()).contains("promoting c would lose");
    }

    @Test
    void aVolumeThatReturnsInTimeIsStartedAndNothingIsLost() {
        newestRules();
        limitLoss();
        crashAndRefuse();

        check("a", 0, null);
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("a");
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.db().volumes().damaged()).isEmpty();
    }

    @Test
    void aRunningGuestLeavesItsDamagedVolumeAndAnAlertNamesIt() {
        newestRules();
        AlertedCluster alerted = new AlertedCluster(cluster);

        check("a", 1, MISSING);
        cluster.orders.carryOutAll();
        alerted.passes(30);

        assertThat(cluster.startedOn()).isEqualTo("b");
        assertThat(alerted.messages().toString()).contains("on node a is damaged: " + MISSING);
        assertThat(cluster.db().replication().branches()).extracting("node").containsExactly("a");
    }

    @Test
    void aRunningGuestIsNotStoppedIfItWouldThenWaitForAPerson() {
        newestRules();
        limitLoss();

        check("a", 1, MISSING);

        assertThat(cluster.db().isDamagedOn("a")).isTrue();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aRunningGuestStaysIfItsOwnerSaysSo() {
        newestRules();
        cluster.declare(Guests.db().with(GuestSpec::nodes, NodeRules.ANY.with(NodeRules::leaveUnfitPool, false)));

        check("a", 1, MISSING);

        assertThat(cluster.db().isDamagedOn("a")).isTrue();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aLateReportOfAnEarlierRunStopsNothing() {
        newestRules();
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(3));
        cluster.orders.carryOutAll();

        check("a", 1, MISSING);

        assertThat(cluster.events(VolumeEvent.VolumeDamaged.class)).isEmpty();
    }

    @Test
    void aMoveWhoseVolumeIsMissingDoesNotTryForEver() {
        newestRules();
        cluster.ask(new OperatorCommand.DrainNode("a"));
        cluster.orders.carryOutNext();
        GuestEvent.ReplicateFinal last = cluster.last(GuestEvent.ReplicateFinal.class);
        cluster.orders.forgetAll();

        cluster.report(new ReplicaReport.ReplicationFailed(
                "db", "a", last.incarnation(), last.target(), GuestReport.StartFailed.DAMAGED_VOLUME + MISSING, 1));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("b");
    }

    @Test
    void aVolumeThatReturnsAfterItWasToBeSetAsideBecomesABranch() {
        newestRules();
        crashAndRefuse();
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(8));
        GuestEvent.SetAside order = cluster.last(GuestEvent.SetAside.class);
        cluster.orders.forgetAll();
        cluster.report(new ReplicaReport.SetAsideDone("db", "a", order.incarnation(), order.epoch(), "", 0, null));

        check("a", 0, null);
        cluster.orders.carryOutAll();

        assertThat(cluster.db().replication().branches()).extracting("node").containsExactly("a");
        assertThat(cluster.db().liveCopies()).containsExactly("b");
    }

    private void newestRules() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
    }

    /** Its replicas are older than the limit then. */
    private void limitLoss() {
        cluster.declare(Guests.db().with(GuestSpec::maxDataLoss, Duration.ofSeconds(2)));
        cluster.beatsFor(Duration.ofSeconds(5));
    }

    private void crashAndRefuse() {
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(3));
        Runner start = cluster.db().runners().getFirst();
        cluster.orders.forgetAll();
        cluster.report(new GuestReport.StartFailed(
                "db",
                start.epoch(),
                "a",
                start.incarnation(),
                cluster.node("a").sentAt(),
                true,
                false,
                GuestReport.StartFailed.DAMAGED_VOLUME + MISSING));
    }

    private void check(String node, long epoch, String damage) {
        cluster.report(new GuestReport.VolumeChecked(
                "db",
                epoch,
                node,
                cluster.node(node).incarnation(),
                cluster.node(node).sentAt(),
                damage));
    }
}
