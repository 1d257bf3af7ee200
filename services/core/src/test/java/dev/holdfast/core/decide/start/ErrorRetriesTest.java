package dev.holdfast.core.decide.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertMessage;
import dev.holdfast.core.alert.Trouble;
import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.GuestPhase;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An error that came from crashes is tried again, and a guest that keeps restarting has an alert. */
class ErrorRetriesTest {

    private final Cluster cluster = NodeReports.ready(Cluster.withDbOnA());

    @Test
    void theWaitBeginsAtAMinuteAndDoublesUpToAQuarterOfAnHour() {
        for (int round = 0; round < 6; round++) {
            crashUntilInError(cluster);
            cluster.alertClockJumps(
                    cluster.last(SupervisionEvent.RetryScheduled.class).after().minusSeconds(5));
            cluster.beatsFor(Duration.ofSeconds(2));
            assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Errored.class);
            cluster.beatsFor(Duration.ofSeconds(5));
            assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Starting.class);
        }

        assertThat(cluster.events(SupervisionEvent.RetryScheduled.class))
                .extracting(retry -> retry.after().toMinutes())
                .containsExactly(1L, 2L, 4L, 8L, 15L, 15L);
    }

    @Test
    void afterARunThatOutlastsTheWindowTheWaitIsAMinuteAgain() {
        crashUntilInError(cluster);
        NodeReports.passes(cluster, 11 * 60 + 10);

        crashUntilInError(cluster);

        assertThat(cluster.last(SupervisionEvent.RetryScheduled.class).after()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void noneLeavesItToAPersonUntilTheFieldIsChanged() {
        cluster.declare(Guests.restarting(Guests.PATIENT.with(RestartPolicy::retryError, Duration.ZERO)));
        crashUntilInError(cluster);
        assertStaysInError(cluster);

        cluster.declare(Guests.db());
        NodeReports.passes(cluster, 65);

        assertThat(GuestFindings.answers(cluster.db())).isTrue();
    }

    @Test
    void aGuestThatAPersonStoppedInItsErrorIsNotTriedAgain() {
        crashUntilInError(cluster);
        cluster.ask(new OperatorCommand.RequestStop("db"));

        assertStaysInError(cluster);
    }

    @Test
    void aGuestThatDidNotEndIsNeverTriedAgain() {
        cluster.orders.answers("db", false);
        cluster.orders.stopFailed("db");

        assertStaysInError(cluster);
    }

    @Test
    void theVersionOnTheLogAloneBringsRetriesInForce() {
        Cluster upgraded = Cluster.withDbOnA();
        crashUntilInError(upgraded);

        upgraded.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        NodeReports.passes(upgraded, 65);

        assertThat(upgraded.events(SupervisionEvent.ErrorRetried.class)).hasSize(1);
    }

    @Test
    void nothingIsTriedAgainWhileOlderNodesMayReadTheLog() {
        Cluster upgraded = Cluster.withDbOnA();
        crashUntilInError(upgraded);
        assertStaysInError(upgraded);

        NodeReports.passes(NodeReports.ready(upgraded), 65);

        assertThat(GuestFindings.answers(upgraded.db())).isTrue();
    }

    @Test
    void theAlertOfAnErrorStaysThroughItsRetriesUntilTheGuestRuns() {
        AlertedCluster alerted = new AlertedCluster(cluster);
        for (int round = 0; round < 3; round++) {
            crashUntilInError(cluster);
            while (cluster.db().phase() instanceof GuestPhase.Errored) {
                cluster.beatsFor(Duration.ofSeconds(1));
            }
        }
        assertThat(cluster.events(AttentionEvent.TroubleOpened.class)).isNotEmpty();
        assertThat(cluster.events(AttentionEvent.TroubleClosed.class)).isEmpty();

        alerted.passes(200);

        assertThat(cluster.state().attention().troubles()).noneMatch(Trouble::isOpen);
    }

    @Test
    void aGuestThatComesBackAfterEachOfThreeCrashesHasAnAlertUntilAPersonClearsIt() {
        AlertedCluster alerted = new AlertedCluster(cluster);
        for (int crash = 0; crash < 3; crash++) {
            assertThat(alerted.messages()).isEmpty();
            cluster.orders.crashes("db");
            alerted.passes(90);
        }
        assertThat(alerted.messages())
                .singleElement()
                .extracting(AlertMessage::body)
                .asString()
                .contains("guest db keeps restarting");

        cluster.ask(new OperatorCommand.ClearGuest("db"));
        alerted.passes(200);

        assertThat(alerted.subjects().getLast()).startsWith("Over");
    }

    @Test
    void crashesThatLieFarApartAreNoAlert() {
        AlertedCluster alerted = new AlertedCluster(cluster);
        for (int crash = 0; crash < 4; crash++) {
            cluster.orders.crashes("db");
            alerted.passes(20);
            cluster.alertClockJumps(Duration.ofMinutes(40));
        }

        assertThat(alerted.messages()).isEmpty();
    }

    private static void assertStaysInError(Cluster cluster) {
        cluster.alertClockJumps(Duration.ofHours(1));
        cluster.beatsFor(Duration.ofSeconds(90));
        assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Errored.class);
    }

    /** It never answers meanwhile. */
    private static void crashUntilInError(Cluster cluster) {
        for (int second = 0; second < 120 && !(cluster.db().phase() instanceof GuestPhase.Errored); second++) {
            if (!cluster.db().runners().isEmpty()) {
                cluster.orders.crashes("db");
            }
            cluster.beatsFor(Duration.ofSeconds(1));
            while (!cluster.orders.open().isEmpty()
                    && !(cluster.orders.open().getFirst() instanceof GuestEvent.StartGuest)) {
                cluster.orders.carryOutNext();
            }
            if (cluster.db().lastWriter() != null) {
                cluster.replicated("db", cluster.db().lastWriter().node().equals("c") ? "b" : "c");
            }
        }
        assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Errored.class);
    }
}
