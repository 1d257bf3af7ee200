package dev.holdfast.core.decide.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Attention;
import dev.holdfast.core.alert.TroubleId;
import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.AttentionEvent.AlertsDisabled;
import dev.holdfast.core.event.AttentionEvent.AlertsFailed;
import dev.holdfast.core.event.AttentionEvent.TroubleClosed;
import dev.holdfast.core.event.AttentionEvent.TroubleOpened;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.BeginMaintenance;
import dev.holdfast.core.message.OperatorCommand.DisableAlerts;
import dev.holdfast.core.message.OperatorCommand.EnableAlerts;
import dev.holdfast.core.message.OperatorCommand.EndMaintenance;
import dev.holdfast.core.message.OperatorCommand.PauseReplication;
import dev.holdfast.core.message.OperatorCommand.SilenceAlerts;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.PoolHealth;
import dev.holdfast.core.node.PoolState;
import dev.holdfast.core.state.AlertClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs a person, and which messages say so. The texts are stored: a change here breaks the replay of journals. */
class TroublesTest {

    private final Cluster cluster = Cluster.withDbOnA();
    private final AlertedCluster world = new AlertedCluster(cluster);

    @Test
    void nothingIsWatchedOrCountedWhileAlertsAreOff() {
        world.passes(5);
        cluster.ask(new DisableAlerts());
        cluster.mark();
        cluster.crash("a");
        world.passes(100);

        assertThat(cluster.events(AttentionEvent.class)).isEmpty();
        assertThat(cluster.state().attention()).isEqualTo(Attention.NONE);
        assertThat(cluster.state().clock()).isEqualTo(AlertClock.ZERO);
    }

    @Test
    void theStopOfTheClusterEndsNoTrouble() {
        cluster.machines.forEach((name, machine) ->
                cluster.report(new ReadinessReport(name, machine.incarnation, Duration.ZERO, 1L << 30, Map.of())));
        cluster.crash("b");
        world.passes(60);
        cluster.ask(new OperatorCommand.StopCluster(false));
        world.passes(200);

        assertThat(cluster.state().plans().stop()).isNotNull();
        assertThat(world.subjects()).containsExactly("Node b is fenced");
    }

    @Test
    void aWellClusterSendsNothing() {
        world.passes(400);

        assertThat(cluster.events()).isEmpty();
    }

    @Test
    void aLostNodeWithItsGuestsAndCopiesIsOneTroubleWithThreeMessages() {
        cluster.crash("a");
        world.passes(300);
        cluster.reboot("a");
        world.passes(110);
        assertThat(world.subjects())
                .containsExactly("Node a is fenced", "1 of 1 guest answers again after the loss of node a");
        world.passes(50);

        assertThat(cluster.events(TroubleOpened.class)).hasSize(1);
        assertThat(world.messages().get(1).body()).isEqualTo("""
                Node a is fenced; until it is back no other voter may fail.
                Guest db runs on b and answers.

                'holdfast status' shows the present state and what to do.""");
        assertThat(world.subjects()).hasSize(3).endsWith("Over: trouble with node a");
        assertThat(world.messages()).extracting(AlertMessage::id).doesNotHaveDuplicates();
        assertThat(cluster.state().attention().troubles()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 290, 150", "3, 0, 130"})
    void copiesThatStayAwayFromANodeThatIsBackAreATroubleOfTheirOwn(int failures, int quiet, int toldAfter) {
        cluster.crash("b");
        world.passes(200);
        world.unreached.add("b");
        cluster.reboot("b");
        world.copyFails("b", failures);
        world.passes(quiet);
        assertThat(world.subjects()).containsExactly("Node b is fenced");
        world.passes(toldAfter);

        assertThat(world.subjects())
                .containsExactly("Node b is fenced", "Trouble with the copies on node b", "Over: trouble with node b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db://app:hunter2%s@host", "password='hunter2%s'"})
    void aPasswordIsMaskedBeforeALongReasonIsCut(String reason) {
        cluster.machine("c").pool =
                new PoolHealth("tank", PoolState.FAULTED, 100, 12, 0, null, reason.formatted("x".repeat(250)));
        world.passes(5);

        assertThat(world.messages().getFirst().body()).contains("(masked)").doesNotContain("hunter2");
    }

    @Test
    void alertsChangeNothingOfAFailover() {
        Cluster plain = Cluster.withDbOnA();
        plain.mark();
        for (Cluster each : List.of(plain, cluster)) {
            each.crashUntilFenced("a");
            each.orders.carryOutAll();
        }

        assertThat(cluster.events())
                .filteredOn(event -> !(event instanceof AttentionEvent))
                .isEqualTo(plain.events());
    }

    @Test
    void theMessageAfterAFailoverNamesAGuestThatWaits() {
        cluster.declare(Guests.losingAtMost(Duration.ofMillis(1)));
        cluster.crash("a");
        world.passes(200);

        assertThat(world.subjects())
                .containsExactly("Node a is fenced", "0 of 1 guest answers again after the loss of node a");
        assertThat(world.messages().getLast().body()).contains("Guest db waits: promoting b would lose");
    }

    @Test
    void aNodeThatRestartsBeforeItIsFencedIsToldOfIfItRanGuests() {
        cluster.reboot("c");
        world.passes(5);
        cluster.reboot("a");
        world.passes(5);

        assertThat(world.subjects())
                .containsExactly("Node a has restarted", "1 of 1 guest answers again after the loss of node a");
    }

    @ParameterizedTest
    @CsvSource({"290, 0", "310, 1"})
    void aNodeThatWasStoppedHasFiveMinutesToComeBack(int seconds, int messages) {
        cluster.lapse("c", Lapsed.Reason.STOPPED);
        world.passes(seconds);

        assertThat(world.messages()).hasSize(messages);
    }

    @Test
    void aNodeThatFlapsIsOneTrouble() {
        for (int i = 0; i < 3; i++) {
            cluster.crash("c");
            world.passes(20);
            cluster.reboot("c");
            world.passes(100);
        }
        assertThat(world.subjects()).containsExactly("Node c is fenced");
        world.passes(30);

        assertThat(cluster.events(TroubleClosed.class)).hasSize(1);
        assertThat(world.subjects()).containsExactly("Node c is fenced", "Over: trouble with node c");
    }

    @Test
    void oneShortSpellIsNoTroubleButManyAddUp() {
        for (int spell = 1; spell <= 4; spell++) {
            assertThat(world.messages()).isEmpty();
            cluster.machine("c").guardKind = "none";
            world.passes(18);
            cluster.machine("c").guardKind = "process";
            world.passes(60);
        }

        assertThat(world.subjects()).containsExactly("Trouble with the guard of node c");
    }

    @Test
    void lateCopiesOfManyGuestsOnOneNodeAreOneMessage() {
        IntStream.range(0, 36).forEach(i -> {
            cluster.declare(Guests.namedOn("web" + i, "a"));
            cluster.orders.carryOutAll();
        });
        world.unreached.add("c");
        world.passes(200);

        assertThat(world.subjects()).containsExactly("Trouble with the copies on node c");
        assertThat(world.messages().getFirst().body())
                .startsWith("37 guests have no new copy on c.\nGuest db has no new copy on c.")
                .contains("... and 8 more.");
    }

    @Test
    void theTroublesOfSingleGuestsAreLimited() {
        IntStream.range(0, AlertConditions.MOST_OF_GUESTS + 10).forEach(i -> {
            cluster.declare(Guests.named("web" + i));
            cluster.orders.carryOutAll();
        });
        cluster.state().guests().keySet().forEach(guest -> cluster.ask(new PauseReplication(guest)));
        cluster.beatsFor(Duration.ofSeconds(65));

        assertThat(cluster.state().attention().troubles()).hasSize(AlertConditions.MOST_OF_GUESTS + 1);
        assertThat(world.subjects()).singleElement().asString().endsWith("and 62 more");
    }

    @Test
    void pausedReplicationIsTold() {
        cluster.ask(new PauseReplication("db"));
        world.passes(65);

        assertThat(world.subjects()).containsExactly("Trouble with the replication of guest db");
        assertThat(world.messages().getFirst().body())
                .startsWith("Guest db is not copied: test paused its replication.");
    }

    @Test
    void aGuestThatStaysDownIsToldAfterAMinute() {
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(55));
        assertThat(world.messages()).isEmpty();
        cluster.beatsFor(Duration.ofSeconds(10));

        assertThat(world.subjects()).containsExactly("Trouble with guest db");
    }

    @Test
    void aGuestInErrorIsToldAtOnce() {
        cluster.orders.answers("db", false);
        cluster.orders.stopFailed("db");
        world.passes(3);

        assertThat(world.messages())
                .singleElement()
                .extracting(AlertMessage::body)
                .asString()
                .startsWith("Guest db is in error: ");
    }

    @Test
    void aFrozenClusterIsTold() {
        cluster.logLoses(3);
        for (int i = 0; i < 13; i++) {
            world.passes(5);
            cluster.logLoses(1);
        }

        assertThat(world.subjects()).containsExactly("Trouble with the cluster");
        assertThat(world.messages().getFirst().body()).startsWith("The cluster is frozen and starts nothing");
    }

    @Test
    void aPoolThatHasWarnedIsToldAgainWhenItFails() {
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.DEGRADED, 100, 12, 3, null, "disk2 is gone");
        world.passes(65);
        cluster.machine("c").pool = new PoolHealth("tank", PoolState.FAULTED, 100, 12, 0, null, "two disks gone");
        world.unreached.add("c");
        world.passes(250);

        assertThat(world.subjects())
                .containsExactly("Trouble with the pool of node c", "Trouble with the pool of node c");
        assertThat(world.messages().getLast().body()).startsWith("Node c: its pool tank is faulted: two disks gone.");
    }

    @Test
    void aNodeInMaintenanceRaisesNothingUntilThatEnds() {
        cluster.ask(new BeginMaintenance("c"));
        cluster.crash("c");
        world.passes(400);
        assertThat(world.messages()).isEmpty();

        cluster.ask(new EndMaintenance("c"));
        world.passes(3);

        assertThat(world.subjects()).containsExactly("Node c is fenced");
    }

    @Test
    void aVoterInMaintenanceThatIsOffForAnHourIsTold() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new BeginMaintenance("c"));
        cluster.crash("c");
        world.passes(3590);
        assertThat(world.messages()).isEmpty();

        world.passes(30);
        assertThat(world.messages())
                .singleElement()
                .extracting(AlertMessage::body)
                .asString()
                .startsWith(
                        "Node c is in maintenance, and has been off for an hour; until it is back no other voter may fail.");

        cluster.reboot("c");
        world.passes(130);
        assertThat(world.messages().getLast().body()).startsWith("The trouble with the vote of node c is over");
    }

    @Test
    void aMaintenanceIsToldAfterADay() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new BeginMaintenance("c"));
        world.passes(5);

        assertThat(new AlertConditions(cluster.state()).of(new TroubleId(TroubleId.Kind.LONG_MAINTENANCE, "c")))
                .singleElement()
                .satisfies(reminder -> {
                    assertThat(reminder.grace()).isEqualTo(Duration.ofDays(1));
                    assertThat(reminder.says()).endsWith("'node maintenance off c'");
                });
    }

    @Test
    void whatIsStillWrongWhenASilenceEndsIsSentAndWhatHasPassedIsNot() {
        cluster.ask(new SilenceAlerts(Duration.ofSeconds(100)));
        cluster.crash("b");
        world.passes(30);
        cluster.reboot("b");
        world.passes(5);
        cluster.crash("c");
        world.passes(60);
        assertThat(world.messages()).isEmpty();
        world.passes(200);

        assertThat(world.subjects()).containsExactly("Node c is fenced");
    }

    @Test
    void aPersonEndsASilence() {
        cluster.ask(new SilenceAlerts(Duration.ofHours(1)));
        cluster.crash("c");
        world.passes(20);
        cluster.ask(new SilenceAlerts(Duration.ZERO));
        world.passes(2);

        assertThat(world.subjects()).containsExactly("Node c is fenced");
    }

    @ParameterizedTest
    @CsvSource({
        "-PT1S, false, false",
        "PT0S, true, false",
        "PT24H, true, true",
        "PT25H, true, false",
        "PT169H, false, false"
    })
    void timesHaveLimits(Duration time, boolean asSilence, boolean asSettlingTime) {
        assertThat(cluster.ask("day", new SilenceAlerts(time), null).accepted()).isEqualTo(asSilence);
        assertThat(cluster.ask("day", new EnableAlerts(time), null).accepted()).isEqualTo(asSettlingTime);
    }

    @Test
    void theClockKeepsTimeWhileVotersRestartAndDie() {
        world.passes(100);
        for (String node : List.of("b", "c", "a")) {
            cluster.reboot(node);
            world.passes(100);
        }
        cluster.lapse("c", Lapsed.Reason.STOPPED);
        world.passes(100);

        assertThat(cluster.state().clock().now()).isBetween(Duration.ofSeconds(495), Duration.ofSeconds(501));
    }

    @Test
    void stepsThatFailAreUndoneAndTurnAlertsOff() {
        Turn turn = new Turn(cluster.state(), cluster.inputs().getLast());

        turn.attempt(
                () -> {
                    turn.decide(Rule.ALERT, new AlertsDisabled("nobody"));
                    throw new IllegalStateException();
                },
                Rule.ALERT,
                _ -> new AlertsFailed("a bug"));

        assertThat(turn.decisions()).singleElement().satisfies(decision -> {
            assertThat(decision.event()).isEqualTo(new AlertsFailed("a bug"));
            assertThat(decision.sequence()).isEqualTo(cluster.state().decisions() + 1);
        });
        assertThat(turn.state().attention().isIdle()).isTrue();
    }
}
