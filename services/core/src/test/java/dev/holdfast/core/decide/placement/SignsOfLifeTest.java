package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.probe.LifeSign;
import dev.holdfast.core.state.GuestPhase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A guest that lives, is shut down on purpose or is worked on is no failure. */
class SignsOfLifeTest {

    private final Cluster cluster = NodeReports.ready(Cluster.withDbOnA());

    @Test
    void aRefusedProbeIsAnAlertThatNamesTheProbeAndNoRestart() {
        AlertedCluster alerted = new AlertedCluster(cluster);

        NodeReports.alive(cluster, LifeSign.REFUSES);
        alerted.passes(120);

        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(alerted.messages().getFirst().body()).contains("guest db runs, but its probe is refused: in a test");

        cluster.orders.answers("db", true);
        alerted.passes(200);
        assertThat(alerted.subjects().getLast()).startsWith("Over");
    }

    @Test
    void aCardOffItsBridgeIsAnAlertAndNoRestartUntilItIsBack() {
        AlertedCluster alerted = new AlertedCluster(cluster);

        NodeReports.cards(cluster, false);
        alerted.passes(120);

        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(alerted.messages().getFirst().body()).contains("guest db runs, but its card is off");

        NodeReports.cards(cluster, true);
        alerted.passes(200);
        assertThat(alerted.subjects().getLast()).startsWith("Over");
    }

    @Test
    void theNextRunBeginsWithItsCardsConnected() {
        NodeReports.cards(cluster, false);

        NodeReports.shutsDown(cluster);

        assertThat(cluster.db().supervised().disconnected()).isNull();
    }

    @Test
    void aRebootIsShownAndNeitherStoppedNorAlerted() {
        AlertedCluster alerted = new AlertedCluster(cluster);

        NodeReports.alive(cluster, LifeSign.REBOOTS);
        alerted.passes(180);
        assertThat(GuestFindings.answers(cluster.db())).isFalse();
        cluster.orders.answers("db", true);

        assertThat(cluster.db().supervision()).isNull();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(alerted.messages()).isEmpty();
    }

    @Test
    void aLongUpdateIsAlertedAndAMachineThatHangsAfterItIsRestarted() {
        AlertedCluster alerted = new AlertedCluster(cluster);

        NodeReports.alive(cluster, LifeSign.WORKS);
        alerted.passes(360);
        assertThat(alerted.subjects()).containsExactly("Trouble with guest db");
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();

        cluster.orders.answers("db", false);
        assertThat(cluster.last(GuestEvent.StopGuest.class).failing()).isTrue();
    }

    @Test
    void shutdownsFromInsideUseUpNoRestarts() {
        for (int shutdown = 0; shutdown < 10; shutdown++) {
            NodeReports.shutsDown(cluster);
            NodeReports.passes(cluster, 4);
        }

        assertThat(cluster.events(GuestEvent.StartGuest.class))
                .hasSize(10)
                .allMatch(start -> start.node().equals("a"));
        assertThat(cluster.db().attempts().failures()).isZero();
    }

    @Test
    void withStayAShutdownCountsAsAStopAndACrashDoesNot() {
        cluster.declare(
                Guests.restarting(Guests.PATIENT.with(RestartPolicy::onShutdown, RestartPolicy.OnShutdown.STAY)));
        cluster.orders.crashes("db");
        NodeReports.passes(cluster, 4);
        assertThat(GuestFindings.answers(cluster.db())).isTrue();

        NodeReports.shutsDown(cluster);
        NodeReports.passes(cluster, 10);
        assertThat(cluster.db().requested()).isEqualTo(RequestedState.STOPPED);
        assertThat(cluster.db().runners()).isEmpty();

        cluster.ask(new OperatorCommand.RequestStart("db"));
        assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Starting.class);
    }

    @Test
    void inMaintenanceASilentGuestIsNeitherRestartedNorAlertedUntilTheTimeIsOver() {
        AlertedCluster alerted = new AlertedCluster(cluster);
        maintain(Duration.ofMinutes(3));

        cluster.orders.answers("db", false);
        alerted.passes(170);
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
        assertThat(alerted.messages()).isEmpty();

        alerted.passes(15);
        assertThat(cluster.last(GuestEvent.StopGuest.class).reason()).contains("end of its maintenance");
        assertThat(cluster.db().supervised().maintenance()).isNull();
    }

    @Test
    void aGuestThatIsStillStartingAtTheEndOfItsMaintenanceIsLeftAlone() {
        maintain(Duration.ofSeconds(10));
        cluster.orders.answers("db", false);
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(3));
        cluster.orders.started(cluster.last(GuestEvent.StartGuest.class));

        cluster.beatsFor(Duration.ofSeconds(15));

        assertThat(cluster.events(SupervisionEvent.GuestMaintenanceEnded.class)).hasSize(1);
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void whoeverEndsTheMaintenanceOfASilentGuestGivesItTheTimeOfAStart() {
        maintain(Duration.ofHours(2));
        cluster.orders.answers("db", false);

        cluster.ask(new OperatorCommand.EndGuestMaintenance("db"));
        cluster.beatsFor(Duration.ofSeconds(30));
        cluster.orders.answers("db", true);
        cluster.beatsFor(Duration.ofSeconds(40));

        assertThat(cluster.db().supervised().maintenance()).isNull();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void theLossOfItsNodeIsFailedOverDuringMaintenance() {
        maintain(Duration.ofHours(2));

        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isNotEqualTo("a");
        assertThat(cluster.db().supervised().maintenance()).isNotNull();
    }

    @Test
    void aMaintenanceWithoutAnEndInSightIsRefused() {
        for (Duration duration : List.of(Duration.ZERO, Duration.ofDays(8), Duration.ofMillis(Long.MAX_VALUE))) {
            maintain(duration);
            assertThat(cluster.last(ClusterEvent.CommandAnswered.class).accepted())
                    .isFalse();
        }
    }

    private void maintain(Duration duration) {
        cluster.ask(new OperatorCommand.BeginGuestMaintenance("db", duration));
    }
}
