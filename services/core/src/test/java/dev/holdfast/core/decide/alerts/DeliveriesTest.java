package dev.holdfast.core.decide.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.alert.AlertResult;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.AttentionEvent.AlertAnswered;
import dev.holdfast.core.event.AttentionEvent.AlertOrdered;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.message.OperatorCommand.DisableAlerts;
import dev.holdfast.core.message.OperatorCommand.EnableAlerts;
import dev.holdfast.core.message.OperatorCommand.TestAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who sends a message, and what happens if it does not. */
class DeliveriesTest {

    private final Cluster cluster = Cluster.beating("a", "b", "c", "d", "e");

    @Test
    void aMessageThatWasSentIsOrderedOnce() {
        eIsLost();
        report(order(), true);
        cluster.beatsFor(Duration.ofSeconds(100));

        assertThat(senders()).containsExactly("a");
        assertThat(cluster.state().attention().lastResult().sent()).isTrue();
    }

    @Test
    void withoutAReportAnotherNodeGetsTheSameMessageAfterAMinute() {
        eIsLost();
        AlertOrdered first = order();
        cluster.beatsFor(Duration.ofSeconds(57));
        assertThat(senders()).containsExactly("a");
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(order())
                .isEqualTo(
                        new AlertOrdered(first.message(), "b", cluster.node("b").incarnation(), 2));
    }

    @Test
    void aSenderThatGoesDownIsNotWaitedFor() {
        eIsLost();
        cluster.reboot("a");
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(senders()).containsExactly("a", "b");
    }

    @Test
    void aLateSuccessCountsAndALateFailureDoesNot() {
        eIsLost();
        AlertOrdered first = order();
        cluster.beatsFor(Duration.ofSeconds(62));

        report(first, false);
        assertThat(senders()).containsExactly("a", "b");
        report(first, true);
        assertThat(cluster.state().attention().outbox()).isEmpty();
        cluster.mark();
        report(first, true);
        assertThat(cluster.events()).isEmpty();
    }

    @Test
    void roundsOfFailuresWaitLongerEachTimeAndEnd() {
        eIsLost();
        List<Long> pauses = new ArrayList<>();
        while (!cluster.state().attention().outbox().isEmpty() && pauses.size() < 100) {
            List.of("a", "b", "c", "d").forEach(node -> {
                assertThat(order().node()).isEqualTo(node);
                report(order(), false);
            });
            Duration pause = cluster.state().attention().lastResult().retryIn();
            if (pause != null) {
                pauses.add(pause.toMinutes());
                AlertOrdered before = order();
                cluster.alertClockJumps(pause.minusSeconds(10));
                cluster.beatsFor(Duration.ofSeconds(5));
                assertThat(order()).isEqualTo(before);
                cluster.beatsFor(Duration.ofSeconds(10));
            }
        }

        assertThat(pauses).startsWith(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L).hasSize(Deliveries.MOST_ROUNDS - 1);
        assertThat(cluster.last(AlertAnswered.class).summary()).endsWith("given up");
    }

    @Test
    void turningAlertsOffDropsWhatIsUnsent() {
        eIsLost();
        cluster.ask(new DisableAlerts());
        cluster.beatsFor(Duration.ofSeconds(70));

        assertThat(senders()).containsExactly("a");
    }

    @Test
    void aTestIsTriedOnceAndItsResultCarriesTheIdOfTheCommand() {
        String id = cluster.ask(new TestAlert("c"));
        report(order(), false);

        assertThat(senders()).containsExactly("c");
        assertThat(cluster.last(AlertAnswered.class).result())
                .isEqualTo(new AlertResult(
                        order().message().id(),
                        id,
                        "Test message from node c",
                        "c",
                        false,
                        "no mail server",
                        Instant.EPOCH,
                        null));
        assertThat(cluster.state().attention().isIdle()).isTrue();
    }

    @Test
    void aTestWithoutAReportFailsAfterAMinuteHoweverLongTheClockHasStood() {
        cluster.ask(new TestAlert(null));
        cluster.beatsFor(Duration.ofSeconds(2));
        report(order(), true);
        cluster.beatsFor(Duration.ofSeconds(100));
        cluster.mark();

        cluster.ask(new TestAlert(null));
        cluster.beatsFor(Duration.ofSeconds(55));
        assertThat(cluster.events(AlertAnswered.class)).isEmpty();
        cluster.beatsFor(Duration.ofSeconds(8));

        assertThat(cluster.last(AlertAnswered.class).result().detail()).isEqualTo("no report within 60 s");
    }

    @Test
    void aTestNeedsALiveNodeAndRoom() {
        cluster.crashUntilSuspect("e");

        assertThat(answerTo("e")).isEqualTo("refused: e is not live, so it cannot send");
        assertThat(answerTo("x")).startsWith("refused: no node 'x'");
        for (int i = 0; i < Deliveries.MOST_TESTS; i++) {
            assertThat(answerTo("a")).startsWith("accepted");
        }
        assertThat(answerTo("a")).startsWith("refused: 4 test messages are under way");
    }

    private String answerTo(String node) {
        return cluster.ask("day", new TestAlert(node), null).summary();
    }

    private void eIsLost() {
        cluster.ask(new EnableAlerts(null));
        cluster.crashUntilFenced("e");
        cluster.beatsFor(Duration.ofSeconds(1));
    }

    private AlertOrdered order() {
        return cluster.last(AlertOrdered.class);
    }

    private List<String> senders() {
        return cluster.events(AlertOrdered.class).stream()
                .map(AlertOrdered::node)
                .toList();
    }

    private void report(AlertOrdered order, boolean sent) {
        cluster.report(new AlertReport(
                order.node(),
                order.incarnation(),
                order.message().id(),
                order.attempt(),
                sent,
                sent ? "mail" : "no mail\nserver",
                Instant.EPOCH));
    }
}
