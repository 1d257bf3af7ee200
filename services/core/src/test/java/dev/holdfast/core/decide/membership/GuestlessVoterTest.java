package dev.holdfast.core.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.RoleHolders;
import dev.holdfast.core.decide.balance.LoadBalance;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.readiness.FailoverForecast;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers, a and b, and c, which only votes. */
class GuestlessVoterTest {
    private static final List<GuestlessVoter> SLOW_C = List.of(new GuestlessVoter("c", false));

    @Test
    void noGuestIsPlacedOrMovedThere() {
        Cluster cluster = withDbOnA(false);
        cluster.declare(Guests.named("web"));
        cluster.declare(Guests.named("mail"));
        cluster.ask(new OperatorCommand.Switchover("db", "c"));

        assertThat(cluster.events(GuestEvent.StartGuest.class))
                .extracting("node")
                .containsExactly("a", "b", "a");
        assertThat(answer(cluster)).isEqualTo("c is a voter without guests");
        assertThat(cluster.db().spec()).as("what was declared stays").isEqualTo(Guests.db());
    }

    @ParameterizedTest
    @ValueSource(strings = {"replication.targets", "nodes.allowed", "nodes.preferred"})
    void aGuestThatNamesItIsRefused(String field) {
        Cluster cluster = cluster(false);
        cluster.declare(
                switch (field) {
                    case "nodes.allowed" -> Guests.allowedOn("a", "c");
                    case "nodes.preferred" -> Guests.preferring("c");
                    default ->
                        Guests.db()
                                .with(
                                        GuestSpec::replication,
                                        ReplicationPolicy.DEFAULT.with(ReplicationPolicy::targets, List.of("a", "c")));
                });

        assertThat(answer(cluster))
                .isEqualTo(field + " of db names c, a voter without guests; remove it there, and choose from [a, b]");
        assertThat(cluster.state().guests()).isEmpty();
    }

    @Test
    void itsWordFencesAServerAndTheOtherTakesOver() {
        Cluster cluster = withDbOnA(false);
        cluster.crashUntilFenced("a");

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).node()).isEqualTo("b");
    }

    @Test
    void nobodyMissesAReplicaThereAndDrillsAreAllowed() {
        Cluster cluster = withDbOnA(false);
        cluster.ask(new OperatorCommand.DrillGuest("db", null));

        assertThat(answer(cluster)).startsWith("all is well");
        assertThat(new BeatClocks(_ -> Optional.empty()).copies(cluster.state()).get("db"))
                .containsOnlyKeys("b");
    }

    @Test
    void withoutTheOtherServerAGuestIsUnprotected() {
        Cluster cluster = withDbOnA(false);

        assertThat(FailoverForecast.of(cluster.state())).isEmpty();
        assertThat(FailoverForecast.of(cluster.state(), Set.of("b")))
                .extracting(FailoverForecast.Gap::says)
                .containsExactly("if a fails, db cannot start: b takes no guests");
    }

    @Test
    void itsIdleProcessorIsNoImbalance() {
        Cluster cluster = withDbOnA(false);
        cluster.machines.keySet().forEach(node -> reportUps(cluster, node, UpsStatus.ONLINE));

        assertThat(new LoadBalance(cluster.state(), BalancePolicy.DEFAULT).loads())
                .containsOnlyKeys("a", "b");
    }

    @Test
    void lowBatteriesOfBothServersStopTheClusterWithoutACopyToIt() {
        Cluster cluster = withDbOnA(false);
        reportUps(cluster, "c", UpsStatus.ONLINE);
        reportUps(cluster, "a", UpsStatus.LOW);
        reportUps(cluster, "b", UpsStatus.LOW);
        cluster.beatsFor(Duration.ofSeconds(15));
        cluster.orders.stopped(cluster.db().runners().getFirst(), "db", true);
        cluster.beatsFor(Duration.ofSeconds(1));

        assertThat(cluster.events(GuestEvent.ReplicateFinal.class))
                .extracting("target")
                .containsExactly("b");
    }

    @Test
    void itsOwnLowBatteryStopsNoGuest() {
        Cluster cluster = withDbOnA(false);
        reportUps(cluster, "c", UpsStatus.LOW);
        cluster.beatsFor(Duration.ofSeconds(40));

        assertThat(cluster.state().plans().stop()).isNull();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void theRolesLeaveASlowOneAfterHalfAMinuteEachTime() {
        Cluster cluster = withDbOnA(false);
        for (int election = 0; election < 2; election++) {
            cluster.mark();
            RoleHolders.are(cluster, "c", "c");
            cluster.beatsFor(Duration.ofSeconds(20));
            assertThat(moves(cluster)).isEmpty();

            cluster.beatsFor(Duration.ofSeconds(15));
            RoleHolders.are(cluster, "b", "c");
            RoleHolders.are(cluster, "b", "b");
            assertThat(moves(cluster)).containsExactly("CONTROLLER c>b", "DECISION_MAKER c>b");
            assertThat(cluster.events(RoleEvent.RolesMoveEnded.class))
                    .hasSize(2)
                    .allMatch(RoleEvent.RolesMoveEnded::moved);
        }
    }

    @Test
    void theDecisionMakerAloneLeavesASlowOneTooAndAMissIsNotRepeatedAtOnce() {
        Cluster cluster = withDbOnA(false);
        RoleHolders.are(cluster, "a", "c");
        cluster.beatsFor(Duration.ofSeconds(35));
        minutesPass(cluster, 3);
        minutesPass(cluster, 3);

        assertThat(moves(cluster)).containsExactly("DECISION_MAKER c>a");
        assertThat(cluster.last(RoleEvent.RolesMoveEnded.class).moved()).isFalse();
    }

    @Test
    void aDecisionMakerThatLeavesASlowOneForAnotherServerThanPlannedIsNoMiss() {
        Cluster cluster = withDbOnA(false);
        RoleHolders.are(cluster, "a", "c");
        cluster.beatsFor(Duration.ofSeconds(35));
        RoleHolders.are(cluster, "a", "b");

        assertThat(cluster.last(RoleEvent.RolesMoveEnded.class).moved()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRolesSeekItOnlyIfItIsFast(boolean mayLead) {
        Cluster cluster = withDbOnA(mayLead);
        cluster.declare(Guests.namedOn("web", "b"));
        cluster.orders.carryOutAll();
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 11);

        assertThat(moves(cluster)).isEqualTo(mayLead ? List.of("CONTROLLER a>c") : List.of());
    }

    @Test
    void aNodeWithDataDoesNotBecomeOneBySettings() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.crashUntilFenced("c");
        change(cluster, SLOW_C);

        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).summary())
                .contains("changes only with its machine");
        assertThat(cluster.db().isTarget("c")).isTrue();
    }

    @Test
    void settingsOfAClientThatKnowsNoSuchVotersAreRefusedAndAllOthersKeepThem() {
        Cluster cluster = cluster(false);
        ClusterSettings present = cluster.state().settings();
        cluster.read("cluster.settings", "cluster", cluster.settings(2, Cluster.TIMING));

        assertThat(cluster.state().settings()).isEqualTo(present);
        assertThat(List.of(
                        present.next(1, Timing.FAST, "ann", ""),
                        present.next(List.of(), "ann", ""),
                        present.nextWithFencing(null, "ann", ""),
                        present.nextWithAddress("a", "10.0.0.1", "ann", ""),
                        present.nextDisarmed(true, "ann", ""),
                        present.withGap(null),
                        present.with(Timing.FAST),
                        SettingsRule.firstSigned(present, Map.of("a", "1", "b", "2", "c", "3"), "ann")
                                .withKey("a", "4")))
                .allMatch(next -> next.guestless().equals(SLOW_C));
    }

    @Test
    void withANewMachineItBecomesAFullNode() {
        Cluster cluster = withDbOnA(false);
        replace(cluster, "c");
        change(cluster, List.of());

        assertThat(cluster.db().allows("c")).isTrue();
    }

    @Test
    void aReplacedNodeBecomesOneOnceNoGuestNamesIt() {
        Cluster cluster = Cluster.withDbOnA();
        cluster.declare(Guests.allowedOn("a", "c"));
        replace(cluster, "c");
        change(cluster, SLOW_C);
        assertThat(cluster.last(ClusterEvent.SettingsRefused.class).summary()).contains("nodes.allowed of db names c");

        cluster.declare(Guests.db());
        change(cluster, SLOW_C);
        assertThat(cluster.db().isTarget("c")).isFalse();
    }

    @Test
    void mostVotersTakeGuests() {
        ClusterSettings settings = Cluster.ofThree().state().settings();

        assertThatThrownBy(() ->
                        settings.withGuestless(List.of(new GuestlessVoter("b", true), new GuestlessVoter("c", true))))
                .hasMessageContaining("at most 1 of 3 voters");
        assertThatThrownBy(() -> settings.withGuestless(List.of(new GuestlessVoter("d", true))))
                .hasMessageContaining("only voters");
    }

    private static Cluster cluster(boolean mayLead) {
        Cluster cluster = Cluster.withoutSettings("a", "b", "c");
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.read(
                "cluster.settings",
                "cluster",
                cluster.settings(1, Cluster.TIMING).withGuestless(List.of(new GuestlessVoter("c", mayLead))));
        cluster.beatsFor(Duration.ofSeconds(2));
        return cluster;
    }

    private static Cluster withDbOnA(boolean mayLead) {
        Cluster cluster = cluster(mayLead);
        cluster.declare(Guests.db());
        cluster.orders.carryOutAll();
        cluster.replicated("db", "b");
        return cluster;
    }

    private static void replace(Cluster cluster, String node) {
        cluster.crashUntilFenced(node);
        cluster.ask(new OperatorCommand.ReplaceNode(node, "new-machine"));
    }

    private static void change(Cluster cluster, List<GuestlessVoter> guestless) {
        ClusterSettings present = cluster.state().settings();
        cluster.read(
                "cluster.settings",
                "cluster",
                present.next(List.of(), "ann", "").withGuestless(guestless));
    }

    private static void reportUps(Cluster cluster, String node, UpsStatus ups) {
        HostFacts facts = new HostFacts(new Usage(1000, 1L << 30), false, false, List.of(), ups, null);
        cluster.report(new HostReport(node, cluster.machine(node).incarnation, facts, null, Map.of(), 0, null));
    }

    private static void minutesPass(Cluster cluster, int minutes) {
        cluster.alertClockJumps(Duration.ofMinutes(minutes));
        cluster.beatsFor(Duration.ofSeconds(2));
    }

    private static String answer(Cluster cluster) {
        return cluster.last(ClusterEvent.CommandAnswered.class).answer();
    }

    private static List<String> moves(Cluster cluster) {
        return cluster.events(RoleEvent.MoveRoles.class).stream()
                .map(move -> move.role() + " " + move.node() + ">" + move.to())
                .toList();
    }
}
