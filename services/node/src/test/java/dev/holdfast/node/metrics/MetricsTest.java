package dev.holdfast.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.event.GuestEvent.GuestRecovered;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.Disarming;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.state.StorageState;
import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.replication.CopyStatus;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node tells a monitor. */
class MetricsTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);

    private final Measures node = new Measures();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void eachTargetHasItsOwnSeriesAndTheGuestTheBestOfThem() {
        node.copies = List.of(
                new CopyStatus("db", "b", Optional.of(Duration.ofMillis(61_250)), 4096, Duration.ofMillis(12), 0, false,
                        8192, 2, OptionalLong.of(77)),
                new CopyStatus("db", "c", Optional.of(Duration.ofMillis(1_500)), 10, Duration.ofMillis(3), 0, false, 10, 0,
                        OptionalLong.empty()));

        assertThat(node.text()).contains("# TYPE holdfast_replication_age_seconds gauge\n",
                "# TYPE holdfast_replication_bytes_total counter\n");
        assertThat(node.values())
                .containsEntry("holdfast_replication_age_seconds{guest=\"db\",node=\"a\",target=\"b\"}", 61.25)
                .containsEntry("holdfast_replication_last_transfer_bytes{guest=\"db\",node=\"a\",target=\"b\"}", 4096.0)
                .containsEntry("holdfast_replication_last_transfer_seconds{guest=\"db\",node=\"a\",target=\"c\"}", 0.003)
                .containsEntry("holdfast_replication_bytes_total{guest=\"db\",node=\"a\",target=\"b\"}", 8192.0)
                .containsEntry("holdfast_replication_failures_total{guest=\"db\",node=\"a\",target=\"b\"}", 2.0)
                .containsEntry("holdfast_replication_paused{guest=\"db\",node=\"a\",target=\"c\"}", 0.0)
                .containsEntry("holdfast_replication_transfer_bytes{guest=\"db\",node=\"a\",target=\"b\"}", 77.0)
                .doesNotContainKey("holdfast_replication_transfer_bytes{guest=\"db\",node=\"a\",target=\"c\"}")
                .containsEntry("holdfast_replication_rpo_seconds{guest=\"db\",node=\"a\"}", 1.5);
    }

    @Test
    void aTargetThatWasNeverReachedHasFailuresAndNoAge() {
        node.copies = List.of(new CopyStatus("db", "b", Optional.empty(), 0, Duration.ZERO, 7, true, 0, 7, OptionalLong.empty()));

        assertThat(node.values())
                .containsEntry("holdfast_replication_consecutive_failures{guest=\"db\",node=\"a\",target=\"b\"}", 7.0)
                .containsEntry("holdfast_replication_paused{guest=\"db\",node=\"a\",target=\"b\"}", 1.0);
        assertThat(node.text()).doesNotContain("age_seconds{guest", "rpo_seconds{", "transfer_bytes{");
    }

    @Test
    void aGuestThatMovedAwayIsNotSpokenOfAnyMore() {
        node.copies = List.of(new CopyStatus("db", "b", Optional.of(Duration.ZERO), 1, Duration.ZERO, 0, false, 1, 0,
                OptionalLong.empty()));
        assertThat(node.text()).contains("holdfast_replication_age_seconds{", "holdfast_replication_bytes_total{");

        node.copies = List.of();

        assertThat(node.text()).doesNotContain("holdfast_replication_");
    }

    @Test
    void aNodeSaysWhenItsOwnCopiesWereProven() {
        GuestState web = TestGuests.runningOn("b", 1, TestGuests.spec("web", ""))
                .edited(edit -> edit.replicas = Map.of("a", TestGuests.REPLICA));
        node.guests = List.of(web);
        String labels = "{copy=\"stored\",guest=\"web\",node=\"a\"}";
        assertThat(node.values()).containsEntry("holdfast_scrub_age_seconds" + labels, Double.POSITIVE_INFINITY);

        node.guests = List.of(web.edited(edit -> edit.replication = edit.replication.withCheck(
                new CopyCheck("a", false, Measures.NOW.minusSeconds(60), 2, "its standby is damaged"))));
        assertThat(node.values())
                .containsEntry("holdfast_scrub_age_seconds" + labels, 60.0)
                .containsEntry("holdfast_scrub_healed_blocks" + labels, 2.0)
                .containsEntry("holdfast_scrub_damaged" + labels, 1.0);
    }

    @Test
    void aMachineThatRunsWithoutItsMirrorIsNamed() {
        GuestSpecReading machine = GuestSpecFile.parse(
                "db", "{name: db, port: 1, probe: {kind: tcp}, machine: {memory: 1G, disks: [{file: a.raw}]},"
                        + " replication: {mode: synchronous}}");
        assertThat(machine).isInstanceOfSatisfying(GuestSpecReading.Accepted.class, read -> node.guests = List.of(
                TestGuests.runningOn("a", 1, read.spec()), TestGuests.runningOn("a", 2, TestGuests.spec("web", ""))));

        assertThat(node.values())
                .containsEntry("holdfast_guest_mirror_missing{guest=\"db\"}", 1.0)
                .containsEntry("holdfast_guest_mirror_missing{guest=\"web\"}", 0.0);
    }

    @Test
    void disarmingShowsAndAStoppedClusterWantsNoGuest() {
        node.guests = List.of(TestGuests.runningOn("a", 1, TestGuests.spec("web", "")));

        assertThat(valuesUnder(Plans.NONE.with(Plans::disarming, new Disarming("root", "new switch", Duration.ZERO))))
                .containsEntry("holdfast_disarmed{node=\"a\"}", 1.0)
                .containsEntry("holdfast_guest_wanted{guest=\"web\"}", 1.0);
        ClusterStop stop = new ClusterStop("root", true, false, false, ClusterStop.Stage.STOPPING, Duration.ZERO, Map.of());
        assertThat(valuesUnder(Plans.NONE.with(Plans::stop, stop)))
                .containsEntry("holdfast_disarmed{node=\"a\"}", 0.0)
                .containsEntry("holdfast_guest_wanted{guest=\"web\"}", 0.0);
    }

    private Map<String, Double> valuesUnder(Plans plans) {
        node.cluster = Optional.of(new ClusterView(null, false, null, null, 0, List.of(), null, null, plans, null));
        return node.values();
    }

    @Test
    void aPoolHasItsOwnSeries() {
        node.pool = new PoolHealth(
                "tank", PoolState.DEGRADED, 1_000, 250, 3, Measures.NOW.minusSeconds(3_600), "/dev/sdb is OFFLINE");

        assertThat(node.values())
                .containsEntry("holdfast_pool_size_bytes{node=\"a\",pool=\"tank\"}", 1000.0)
                .containsEntry("holdfast_pool_used_bytes{node=\"a\",pool=\"tank\"}", 250.0)
                .containsEntry("holdfast_pool_errors{node=\"a\",pool=\"tank\"}", 3.0)
                .containsEntry("holdfast_pool_state{node=\"a\",pool=\"tank\",state=\"degraded\"}", 1.0)
                .containsEntry("holdfast_pool_state{node=\"a\",pool=\"tank\",state=\"online\"}", 0.0)
                .containsEntry("holdfast_pool_scrub_age_seconds{node=\"a\",pool=\"tank\"}", 3600.0);
    }

    @Test
    void theMarginsAndTheTimeOfAcknowledgementsAreInSeconds() {
        node.leaseMargin = Duration.ofMillis(9_250);
        node.guardMargin = Duration.ofMillis(4_500);
        node.tally.acknowledged(Duration.ofMillis(20));

        assertThat(node.values())
                .containsEntry("holdfast_lease_margin_seconds{node=\"a\"}", 9.25)
                .containsEntry("holdfast_guard_margin_seconds{node=\"a\"}", 4.5)
                .containsEntry("holdfast_heartbeat_ack_seconds_count{node=\"a\"}", 1.0)
                .containsEntry("holdfast_heartbeat_ack_seconds_sum{node=\"a\"}", 0.02)
                .containsEntry("holdfast_heartbeat_ack_seconds_bucket{node=\"a\",le=\"0.01\"}", 0.0)
                .containsEntry("holdfast_heartbeat_ack_seconds_bucket{node=\"a\",le=\"0.025\"}", 1.0);
    }

    @Test
    void aNodeIsQuorateOnlyWhileTheLogAnswersItWhateverItReadLast() {
        node.cluster = Optional.of(view(false));
        assertThat(node.values()).as("no lease").containsEntry("holdfast_quorate{node=\"a\"}", 0.0);

        node.leaseMargin = Duration.ofSeconds(1);
        assertThat(node.values()).containsEntry("holdfast_quorate{node=\"a\"}", 1.0);

        node.cluster = Optional.of(view(true));
        assertThat(node.values()).as("decisions suspended").containsEntry("holdfast_quorate{node=\"a\"}", 0.0);
    }

    private static ClusterView view(boolean suspended) {
        return new ClusterView(null, suspended, null, null, 0, List.of(), Attention.NONE, StorageState.NONE, null, null);
    }

    @Test
    void nodesAndGuestsAreWhatTheLogSaysTheyAre() {
        node.nodes = List.of(NodeState.absent("b"));
        node.guests = List.of(
                Measures.guest("db", new GuestPhase.Running(new Runner("b", FIRST, 3), true, null)),
                Measures.guest("web", new GuestPhase.Errored("failed 3 times", null)));

        assertThat(node.values())
                .containsEntry("holdfast_node_state{node=\"b\",state=\"absent\"}", 1.0)
                .containsEntry("holdfast_node_state{node=\"b\",state=\"live\"}", 0.0)
                .containsEntry("holdfast_guest_phase{guest=\"db\",phase=\"running\"}", 1.0)
                .containsEntry("holdfast_guest_answering{guest=\"db\"}", 1.0)
                .containsEntry("holdfast_guest_wanted{guest=\"db\"}", 1.0)
                .containsEntry("holdfast_guest_phase{guest=\"web\",phase=\"errored\"}", 1.0)
                .containsEntry("holdfast_guest_wanted{guest=\"web\"}", 0.0);
    }

    @Test
    void fencingsSuspicionsAndLapsesAreCountedFromZeroOnAndAnOrderlyEndIsNoLapse() {
        node.nodes = List.of(NodeState.absent("b"));
        assertThat(node.values()).containsEntry("holdfast_fence_total{node=\"b\"}", 0.0);

        node.tally.decided(Measures.decided(new NodeEvent.NodeSuspected("b", FIRST, 7)));
        node.tally.decided(Measures.decided(new NodeEvent.NodeFenced("b", FIRST, "silent")));
        node.tally.decided(Measures.decided(new NodeEvent.NodeLapsed("b", FIRST, Lapsed.Reason.STOPPED, "stopped")));
        node.tally.decided(Measures.decided(new NodeEvent.NodeLapsed("b", FIRST, Lapsed.Reason.LEASE_EXPIRED, "no ack")));

        assertThat(node.values())
                .containsEntry("holdfast_suspect_total{node=\"b\"}", 1.0)
                .containsEntry("holdfast_fence_total{node=\"b\"}", 1.0)
                .containsEntry("holdfast_lapse_total{node=\"b\"}", 1.0)
                .containsEntry("holdfast_decision_total", 4.0);
    }

    @Test
    void aRecoveryFromAFencedNodeIsAFailoverAndARestartIsNone() {
        node.tally.decided(Measures.decided(recovered("a/1.1 by R6")));
        node.tally.decided(Measures.decided(recovered(null)));

        assertThat(node.values())
                .containsEntry("holdfast_failover_duration_seconds_count{guest=\"db\"}", 1.0)
                .containsEntry("holdfast_failover_duration_seconds_sum{guest=\"db\"}", 11.4)
                .containsEntry("holdfast_failover_duration_seconds_bucket{guest=\"db\",le=\"12.0\"}", 1.0)
                .containsEntry("holdfast_failover_duration_seconds_bucket{guest=\"db\",le=\"10.0\"}", 0.0);
    }

    private static GuestRecovered recovered(String fence) {
        return new GuestRecovered(
                "db", "b", 4, Duration.ofMillis(11_400), null, null, null, null, fence, Duration.ZERO, null);
    }

    @Test
    void howFarTheLogWasReadIsLeftOutWhereItIsNotKnown() {
        assertThat(node.text()).doesNotContain("holdfast_log_lag_records");

        node.lag = OptionalLong.of(3);

        assertThat(node.values()).containsEntry("holdfast_log_lag_records{node=\"a\"}", 3.0);
    }

    @Test
    void aDroppedSnapshotIsAFailureForEachTarget() {
        node.copies = List.of(new CopyStatus("db", "b", Optional.empty(), 0, Duration.ZERO, 0, false, 0, 0, OptionalLong.empty()));
        node.guests = List.of(Measures.guest("db", new GuestPhase.Running(new Runner("a", FIRST, 3), true, null),
                new Replication(null, null, null, 0, 4, "too large", Map.of(), List.of())));

        assertThat(node.values()).containsEntry("holdfast_replication_consecutive_failures{guest=\"db\",node=\"a\",target=\"b\"}", 4.0);
    }
}
