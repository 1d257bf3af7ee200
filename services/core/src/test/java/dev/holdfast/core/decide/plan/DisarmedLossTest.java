package dev.holdfast.core.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.replica.DataLoss;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule D5. The node of db is disarmed, and has been silent for longer than db may lose. */
class DisarmedLossTest {
    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void cutOff() {
        cluster.machines.forEach((name, machine) ->
                cluster.report(new ReadinessReport(name, machine.incarnation, Duration.ZERO, 1L << 30, Map.of())));
        cluster.declare(Guests.db().with(GuestSpec::maxDataLoss, Duration.ofSeconds(10)));
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        takeOnSettings();
        cluster.machine("a").lease = Disarming.LEASE;
        cluster.beatsFor(Duration.ofSeconds(2));
        cluster.replicated("db", "b", "c");
        cluster.crash("a");
        cluster.beatsFor(Duration.ofSeconds(20));
    }

    @Test
    void itsGuestWaitsUntilAnUnknownLossIsAccepted() {
        cluster.ask(new OperatorCommand.ConfirmOff("a"));
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.db().waiting().reason()).contains("an unknown time, more than maxDataLoss");

        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).dataLoss()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLossStaysUnknownWhenTheNodeReturns(boolean fencedAndArmed) {
        if (fencedAndArmed) {
            cluster.ask(new OperatorCommand.ConfirmOff("a"));
            cluster.ask(new OperatorCommand.Arm());
            takeOnSettings();
            cluster.beatsFor(Duration.ofSeconds(20));
            assertThat(cluster.node("a").isDisarmed()).isFalse();
        }
        cluster.reboot("a");
        cluster.beat("a");

        assertThat(cluster.node("a").incarnation().boot()).isEqualTo(2);
        assertThat(loss()).isNull();
    }

    @Test
    void aReportedEndCountsInsteadOfTheLastHeartbeat() {
        Runner runner = cluster.db().runners().getFirst();
        cluster.report(new GuestReport.GuestStopped(
                "db",
                runner.epoch(),
                "a",
                runner.incarnation(),
                cluster.machine("a").clock(cluster.world()),
                false,
                "exit code 1"));

        assertThat(loss()).isGreaterThan(Duration.ofSeconds(20));
    }

    private Duration loss() {
        return DataLoss.of(
                cluster.state(), cluster.db(), cluster.db().replicas().get("b"));
    }

    private void takeOnSettings() {
        cluster.machines
                .values()
                .forEach(machine -> machine.takesOn(cluster.state().settings()));
    }
}
