package dev.holdfast.core.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.probe.LifeSign;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What planned work waits for before it does something that cannot be undone. */
class PlannedWaitsTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void report() {
        cluster.machines.forEach((name, machine) ->
                cluster.report(new ReadinessReport(name, machine.incarnation, Duration.ZERO, 1L << 30, Map.of())));
    }

    @Test
    void aStopWaitsForTheGuestOfASuspectUntilThatIsFenced() {
        cluster.ask(new OperatorCommand.StopCluster(false));

        cluster.crashUntilSuspect("a");
        assertThat(cluster.state().plans().stop().stage()).isEqualTo(ClusterStop.Stage.STOPPING);
        cluster.beatsFor(Duration.ofSeconds(20));
        assertThat(cluster.state().plans().stop().stage()).isEqualTo(ClusterStop.Stage.STOPPED);
    }

    @Test
    void aLowBatteryDoesNotHideAFailedPowerOff() {
        HostFacts facts = new HostFacts(
                new Usage(1000, 1L << 30), false, false, List.of(), UpsStatus.LOW, "the host did not go off");

        cluster.report(new HostReport("a", cluster.machine("a").incarnation, facts, null, Map.of(), 0, null));

        assertThat(ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO))
                        .findings())
                .anySatisfy(found -> assertThat(found.says()).contains("The UPS of a", "did not go off"));
    }

    @ParameterizedTest
    @CsvSource({"ONLINE, false", "LOW, true"})
    void aStallOfTheLogDoesNotCountAsTimeOnALowBattery(UpsStatus afterwards, boolean stops) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.beatsFor(Duration.ofSeconds(2));
        allSay(UpsStatus.LOW);
        cluster.silenceFor(Duration.ofMinutes(1));
        cluster.beatsFor(Duration.ofSeconds(2));

        allSay(afterwards);
        cluster.beatsFor(Duration.ofSeconds(13));

        assertThat(cluster.events(GuestEvent.StopGuest.class)).hasSize(stops ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void afterAnOutageGuestsWaitForTheBatteriesToCharge(boolean hostsBoot) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        allSay(UpsStatus.LOW);
        cluster.beatsFor(Duration.ofSeconds(15));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(65));
        for (String node : hostsBoot ? List.of("a", "b", "c") : List.<String>of()) {
            cluster.reboot(node);
            cluster.beatsFor(Duration.ofSeconds(5));
        }
        assertThat(cluster.state().plans().stop())
                .as("no host has reported yet")
                .isNotNull();

        allSay(UpsStatus.ONLINE, true);
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO))
                        .findings())
                .anySatisfy(found -> assertThat(found.advice()).contains("the UPS of a, b, c has charged"));

        allSay(UpsStatus.ONLINE);
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(cluster.state().plans().stop()).isNull();
    }

    @Test
    void whatAPersonHasStoppedDoesNotStartWhenTheBatteriesHaveCharged() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new OperatorCommand.StopCluster(false));
        allSay(UpsStatus.LOW);
        cluster.beatsFor(Duration.ofSeconds(15));
        cluster.orders.stopped(cluster.db().runners().getFirst(), "db", true);
        cluster.beatsFor(Duration.ofSeconds(1));
        assertThat(cluster.state().plans().stop().stage()).isEqualTo(ClusterStop.Stage.COPYING);

        allSay(UpsStatus.ONLINE, true);
        cluster.beatsFor(Duration.ofSeconds(65));
        allSay(UpsStatus.ONLINE);
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.state().plans().stop())
                .extracting("byPerson", "byUps")
                .containsExactly(true, false);
    }

    private void allSay(UpsStatus ups) {
        allSay(ups, false);
    }

    private void allSay(UpsStatus ups, boolean charging) {
        HostFacts facts = new HostFacts(new Usage(1000, 1L << 30), false, false, List.of(), ups, null, charging);
        cluster.machines.forEach((name, machine) ->
                cluster.report(new HostReport(name, machine.incarnation, facts, null, Map.of(), 0, null)));
    }

    @Test
    void aFrozenGuestStartsWithItsNodeWhileDisarmed() {
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        cluster.ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.FREEZE, true));
        cluster.orders.carryOutAll();
        cluster.mark();
        cluster.restart("a");
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.startedOn()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({"answers, 0", "reboots, 0", "is silent, 1"})
    void armingWaitsForTheNextProbe(String then, int stops) {
        cluster.declare(Guests.db()
                .with(
                        GuestSpec::probe,
                        new ProbeSpec.Tcp(ProbeTiming.DEFAULT.with(ProbeTiming::interval, Duration.ofMinutes(1)))));
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        cluster.beatsFor(Duration.ofSeconds(2));
        cluster.orders.answers("db", false);
        cluster.ask(new OperatorCommand.Arm());
        cluster.machines
                .values()
                .forEach(machine ->
                        machine.settingsVersion = cluster.state().settings().version());
        cluster.beatsFor(Duration.ofSeconds(55));

        Runner runner = cluster.db().runners().getFirst();
        if ("reboots".equals(then)) {
            cluster.report(new GuestReport.GuestAlive(
                    "db", runner.epoch(), "a", runner.incarnation(), Duration.ZERO, LifeSign.REBOOTS, ""));
        } else {
            cluster.orders.answers("db", "answers".equals(then));
        }
        cluster.beatsFor(Duration.ofSeconds(55));

        assertThat(cluster.state().plans().disarming()).isNull();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).hasSize(stops);
    }
}
