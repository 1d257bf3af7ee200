package dev.holdfast.simulator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.simulator.scenario.Action;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlannedWorkTest extends PlannedCluster {

    private static final OperatorCommand.Disarm DISARM = new OperatorCommand.Disarm(Duration.ofMinutes(5));

    @BeforeEach
    void start() {
        declare(on("a", "db"), on("b", "web").with(GuestSpec::after, List.of("db")));
        ask(new OperatorCommand.EnableAlerts(Duration.ofSeconds(30)));
    }

    @Test
    void disarmedGuestsRunOnWithoutCablesAndProtectionReturnsByItself() {
        ask(DISARM);
        assertThat(status()).contains("DISARMED by operator");
        NODES.forEach(node -> run.act(new Action.Cut(node)));
        pass(120);
        NODES.forEach(node -> run.act(new Action.Heal(node)));
        pass(310);
        assertThat(story()).isEqualTo("+db +web");
        assertThat(run.state().plans().disarming()).isNull();

        run.act(new Action.Cut("a"));
        pass(30);
        assertThat(places("db")).matches("[bc]");
    }

    @Test
    void timeThatRanOutWithoutCablesDoesNotArmTheClusterAtOnce() {
        ask(new OperatorCommand.Disarm(Duration.ofSeconds(30)));
        for (int round = 0; round < 2; round++) {
            NODES.forEach(node -> run.act(new Action.Cut(node)));
            pass(100);
            NODES.forEach(node -> run.act(new Action.Heal(node)));
            pass(20);
        }

        assertThat(story()).isEqualTo("+db +web");
    }

    @Test
    void aFlickerStopsNothing() {
        ups(UpsStatus.LOW, "a", "b", "c");
        pass(8);
        ups(UpsStatus.ONLINE, "a", "b", "c");
        pass(30);

        assertThat(story()).isEqualTo("+db +web");
    }

    @Test
    void whatDiesWhileDisarmedWaitsForAPerson() {
        ask(DISARM);
        run.act(new Action.Crash("web"));
        pass(30);
        assertThat(guest("web").waiting().reason()).contains("disarmed");
        ask(new OperatorCommand.RequestStart("web"));
        run.act(new Action.PowerOff("a"));
        ask(new OperatorCommand.Arm());
        pass(60);
        assertThat(places("db", "web")).isEqualTo("-b");
        assertThat(status()).contains("STILL DISARMED: waiting for a");

        ask(new OperatorCommand.ConfirmOff("a"));
        assertThat(places("db")).matches("[bc]");
        assertThat(run.state().plans().disarming()).isNull();
    }

    @Test
    void aNodeThatMissedTheOrderKeepsItsLeaseAndItsGuestWaits() {
        run.act(new Action.Cut("b"));
        assertThat(ask(DISARM)).startsWith("accepted");
        assertThat(status()).contains("NOT YET on b");
        pass(40);
        assertThat(places("web")).isEqualTo("-");

        ask(new OperatorCommand.Arm());
        assertThat(places("web")).matches("[ac]");
    }

    @Test
    void theClusterStopsInReverseAndReturnsWithoutOneHostAndWithoutLoss() {
        ask(new OperatorCommand.StopCluster(false));
        pass(10);
        run.act(new Action.Stop("a"));
        pass(400);
        assertThat(run.decided(NodeEvent.NodeFenced.class)).isEmpty();
        assertThat(run.state().attention().troubles()).isEmpty();
        NODES.forEach(node -> run.act(new Action.PowerOff(node)));
        pass(10);
        Stream.of("b", "c").forEach(node -> run.act(new Action.PowerOn(node)));
        pass(220);

        assertThat(story()).isEqualTo("+db +web -web -db +db +web");
        assertThat(run.decided(GuestEvent.PromotionCompleted.class))
                .extracting("dataLoss")
                .containsExactly(Duration.ZERO);
    }

    @Test
    void aBatteryStopsOnlyMarkedGuestsAndASilentUpsNone() {
        declare(on("c", "lab").with(GuestSpec::stopOnBattery, true));
        ups(UpsStatus.SILENT, "a", "b", "c");
        pass(60);
        assertThat(places("db", "web", "lab")).isEqualTo("abc");
        ups(UpsStatus.BATTERY, "a", "b", "c");
        pass(30);
        assertThat(places("db", "web", "lab")).isEqualTo("ab-");
        assertThat(run.state().attention().troubles()).anyMatch(Trouble::isOpen);
        ups(UpsStatus.ONLINE, "a", "b", "c");
        pass(5);
        assertThat(places("lab")).isEqualTo("c");
    }

    @Test
    void oneLowBatteryDrainsItsNodeUntilThePowerReturns() {
        ups(UpsStatus.LOW, "a");
        pass(30);
        assertThat(places("db", "web")).isEqualTo("cb");
        ups(UpsStatus.ONLINE, "a");
        pass(5);
        assertThat(run.state().node("a").takesGuests()).isTrue();
    }

    @Test
    void aGuestThatCannotLeaveALowBatteryStopsUntilThePowerReturns() {
        declare(with(on("a", "db"), NodeRules::allowed, "a"));
        ups(UpsStatus.LOW, "a");
        pass(60);
        assertThat(story()).isEqualTo("+db +web -db");

        ups(UpsStatus.ONLINE, "a");
        pass(10);
        assertThat(story()).isEqualTo("+db +web -db +db");
    }

    @Test
    void aHostOnMainsStaysOnWhenTheOthersGoOff() {
        ups(UpsStatus.LOW, "a", "b");
        for (int step = 0; step < 900 && !status().contains("is STOPPED"); step++) {
            run.runUntil(run.now().plusMillis(100));
        }
        assertThat(NODES)
                .filteredOn(node -> run.state()
                        .plans()
                        .stop()
                        .switchesOff(node, run.state().node(node).incarnation()))
                .containsExactly("a", "b");

        pass(3);
        ups(UpsStatus.ONLINE, "a", "b");
        pass(90);
        assertThat(story()).isEqualTo("+db +web -web -db +db +web");
    }

    @Test
    void whatStoppedForABatteryStartsAgainWhileDisarmed() {
        declare(on("c", "lab").with(GuestSpec::stopOnBattery, true));
        ask(DISARM);
        ups(UpsStatus.BATTERY, "c");
        pass(30);
        ups(UpsStatus.ONLINE, "c");
        pass(10);

        assertThat(story()).isEqualTo("+db +web +lab -lab +lab");
    }

    @Test
    void powerThatReturnsMidwayStartsEverythingAgain() {
        ups(UpsStatus.LOW, "a", "b", "c");
        for (int step = 0; step < 200 && run.state().plans().stop() == null; step++) {
            run.runUntil(run.now().plusMillis(100));
        }
        ups(UpsStatus.ONLINE, "a", "b", "c");
        pass(20);

        assertThat(story()).contains("-web").endsWith("+web");
        assertThat(places("db", "web")).isEqualTo("ab");
        assertThat(run.decided(NodeEvent.NodeJoined.class)).hasSize(3);
    }

    @Test
    void aLowUpsSwitchesOffAStoppedClusterAndTheStopRemainsThePersons() {
        ask(new OperatorCommand.StopCluster(false));
        pass(10);
        ups(UpsStatus.LOW, "a", "b", "c");
        for (int step = 0; step < 200 && !run.state().plans().stop().byUps(); step++) {
            run.runUntil(run.now().plusMillis(100));
        }
        assertThat(run.state().plans().stop())
                .extracting("byPerson", "powerOff")
                .containsOnly(true);
        assertThat(story()).isEqualTo("+db +web -web -db");
    }

    @Test
    void aRollingRebootBringsGuestsBackAndRunsOnlyWhatIsAllowed() {
        assertThat(ask(new OperatorCommand.RebootCluster("make install", false)))
                .startsWith("refused: host.yaml on a, b, c");
        ask(new OperatorCommand.RebootCluster(null, true));
        pass(240);

        assertThat(run.state().plans().reboot()).isNull();
        assertThat(run.decided(NodeEvent.NodeJoined.class))
                .extracting("node")
                .hasSize(6)
                .endsWith("a", "b", "c");
        assertThat(places("db", "web")).isEqualTo("ab");
        assertThat(run.decided(NodeEvent.NodeFenced.class)).isEmpty();
    }

    @Test
    void aRollingRebootDoesNotBeginWhileReplicationIsPaused() {
        ask(new OperatorCommand.PauseReplication("db"));

        assertThat(ask(new OperatorCommand.RebootCluster(null, false))).contains("refused", "replicate resume db");
    }

    @Test
    void aRollingRebootHaltsAtAGuestThatCannotLeave() {
        declare(with(on("a", "db"), NodeRules::allowed, "a"));
        ask(new OperatorCommand.RebootCluster(null, false));
        pass(90);

        assertThat(status()).contains("halted: db cannot leave");
        ask(new OperatorCommand.CancelReboot());
        ask(new OperatorCommand.EndMaintenance("a"));
        assertThat(guest("db").waiting()).isNull();
        assertThat(story()).isEqualTo("+db +web");
    }
}
