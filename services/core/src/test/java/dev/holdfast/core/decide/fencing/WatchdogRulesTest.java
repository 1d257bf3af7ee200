package dev.holdfast.core.decide.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Machine;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.decide.RoleHolders;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.WatchdogEvent.WatchdogJudged;
import dev.holdfast.core.event.WatchdogEvent.WatchdogTestBegun;
import dev.holdfast.core.guard.WatchdogDevice;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Observation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test of a watchdog device, with wd 3 s and margin 1 s. The guest db runs on a. */
class WatchdogRulesTest {

    private static final String DEVICE = "iTCO_wdt";

    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void nameDevices() {
        cluster.machine("a").guardKind = DEVICE;
        cluster.machine("b").guardKind = DEVICE;
        cluster.beatsFor(Duration.ofSeconds(1));
    }

    @Test
    void feedingStopsOnlyWhenTheGuestsHaveLeft() {
        assertThat(ask("a").accepted()).isTrue();
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(isOrdered()).isFalse();

        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(1));

        assertThat(cluster.db().mayRunOn("a")).isFalse();
        assertThat(isOrdered()).isTrue();
    }

    @Test
    void lostHeartbeatsOfANodeWithADeviceMayHaveNamedItsLongerTimes() {
        Duration withDevice = new WatchdogDevice(DEVICE, List.of(WatchdogDevice.SHORTEST_TIMEOUT))
                .timingFor(Cluster.TIMING)
                .leaseAndWd();

        ClusterState after = Observation.logInterrupted(cluster.state(), cluster.logEnd());

        assertThat(after.node("a").silence())
                .isGreaterThanOrEqualTo(withDevice)
                .isGreaterThan(after.node("c").silence());
    }

    @Test
    void feedingGoesOnWhileAnotherVoterCatchesUp() {
        RoleHolders.are(cluster, "a", "a");
        cluster.machine("c").roles = NodeRoles.NONE;
        cluster.beatsFor(Duration.ofSeconds(1));
        ask("b");
        cluster.beatsFor(Duration.ofSeconds(2));
        assertThat(isOrdered()).isFalse();

        RoleHolders.are(cluster, "a", "a");

        assertThat(isOrdered()).isTrue();
    }

    @Test
    void feedingGoesOnWhileAnotherVoterIsSilent() {
        ask("a");
        cluster.crashUntilSuspect("c");
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(1));

        assertThat(cluster.db().mayRunOn("a")).isFalse();
        assertThat(isOrdered()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2500, true", "4000, true", "4500, false", "6000, false"})
    void theLastHeartbeatBeforeANewBootDecides(long lastMs, boolean passed) {
        unfedFor(Duration.ofMillis(lastMs));
        cluster.crashUntilFenced("b");
        assertThat(cluster.events(WatchdogJudged.class)).isEmpty();

        reboot();

        assertThat(cluster.node("b").watchdog().verdict().passed()).isEqualTo(passed);
        assertThat(cluster.node("b").watchdog().verdict().result()).contains("(timeout 3 s, limit 4 s)");
        assertThat(cluster.node("b").takesGuests()).isTrue();
    }

    @Test
    void deviceThatNeverResetsIsRefused() {
        unfedFor(Duration.ofSeconds(11));

        assertThat(cluster.last(WatchdogJudged.class).verdict().passed()).isFalse();
        assertThat(cluster.node("b").takesGuests()).isTrue();
    }

    @Test
    void earlyRebootProvesNothing() {
        unfedFor(Duration.ofSeconds(1));
        reboot();

        assertAbandoned("too early");
    }

    @Test
    void restartOfTheServicesProvesNothing() {
        unfedFor(Duration.ofSeconds(3));
        cluster.restart("b");

        assertAbandoned("restarted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateResetIsNotHiddenByServicesThatEndedInTime(boolean resumed) {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        unfedFor(Duration.ofSeconds(3));
        Machine tested = cluster.machine("b");
        tested.guardKind = DEVICE;
        tested.up = resumed;
        cluster.beatsFor(Duration.ofSeconds(3));
        if (!resumed) {
            NodeReports.hears(cluster, "a", "b");
            cluster.beatsFor(Cluster.TIMING.beat());
        }

        reboot();

        assertThat(cluster.node("b").watchdog().verdict().passed()).isFalse();
    }

    @Test
    void orderlyStopProvesNothing() {
        unfedFor(Duration.ofSeconds(3));
        cluster.lapse("b", Lapsed.Reason.STOPPED);
        reboot();

        assertAbandoned("stopped");
    }

    @Test
    void nodeThatGoesOnFeedingIsNotJudged() {
        ask("b");
        cluster.beatsFor(Duration.ofSeconds(35));

        assertAbandoned("did not report");
    }

    @Test
    void endOfTheMaintenanceEndsTheTest() {
        ask("a");
        cluster.ask(new OperatorCommand.EndMaintenance("a"));

        assertThat(cluster.last(WatchdogJudged.class).abandoned()).contains("turned off");
    }

    @Test
    void maintenanceThatAPersonBeganStays() {
        cluster.ask(new OperatorCommand.BeginMaintenance("b"));
        unfedFor(Duration.ofSeconds(3));
        reboot();

        assertThat(cluster.node("b").watchdog().verdict().passed()).isTrue();
        assertThat(cluster.node("b").maintenance()).isTrue();
    }

    @Test
    void oneNodeWithADeviceAtATime() {
        assertThat(ask("c").summary()).contains("c has no watchdog device");
        ask("b");
        assertThat(ask("a").summary()).contains("the watchdog of b is being tested");
    }

    @Test
    void noTestWhileAVoterIsSilent() {
        cluster.crashUntilSuspect("c");

        assertThat(ask("b").summary()).contains("c is not live");
    }

    @Test
    void noTestIfAGuestCannotMove() {
        cluster.ask(new OperatorCommand.BeginMaintenance("b"));
        cluster.ask(new OperatorCommand.BeginMaintenance("c"));

        assertThat(ask("a").summary()).contains("no node can take db");
        assertThat(cluster.node("a").maintenance()).isFalse();
    }

    private CommandAnswered ask(String node) {
        return cluster.ask("anna", new OperatorCommand.TestWatchdog(node), null);
    }

    private boolean isOrdered() {
        return cluster.last(WatchdogTestBegun.class).trial().ordered();
    }

    /** The last heartbeat of b comes that long after the first that says so. */
    private void unfedFor(Duration time) {
        ask("b");
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.machine("b").guardKind = WatchdogDevice.notFed(DEVICE);
        cluster.beatsFor(time.plus(Cluster.TIMING.beat()));
    }

    private void reboot() {
        cluster.machine("b").guardKind = DEVICE;
        cluster.reboot("b");
    }

    private void assertAbandoned(String why) {
        assertThat(cluster.last(WatchdogJudged.class).abandoned()).contains(why);
        assertThat(cluster.node("b").watchdog().verdict()).isNull();
        assertThat(cluster.node("b").takesGuests()).isTrue();
    }
}
