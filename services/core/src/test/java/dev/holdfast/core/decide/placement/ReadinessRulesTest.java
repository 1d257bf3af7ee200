package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.NodeReports;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node that cannot start a guest is passed over. */
class ReadinessRulesTest {

    private static final Map<String, String> NO_BRIDGE = Map.of("db", "has no bridge br1");

    private final Cluster cluster = NodeReports.ready(Cluster.withDbOnA());

    @Test
    void aFailoverGoesPastANodeThatSaidWhatItLacks() {
        NodeReports.lacks(cluster, "b", NO_BRIDGE);

        cluster.crashUntilFenced("a");
        NodeReports.passes(cluster, 1, "b");

        assertThat(starts()).containsExactly("c");
    }

    @Test
    void aNodeThatRefusesTheStartIsPassedOverWhateverItsCheckSays() {
        cluster.crashUntilFenced("a");
        NodeReports.passes(cluster, 1, "b");
        NodeReports.lacks(cluster, "b", Map.of());
        NodeReports.passes(cluster, 4, "b");

        assertThat(starts()).containsExactly("b", "c");
        assertThat(GuestFindings.answers(cluster.db())).isTrue();
    }

    @Test
    void whereAllLackSomethingEachIsTriedInTurnUntilOneCan() {
        NodeReports.lacks(cluster, "b", NO_BRIDGE);
        NodeReports.lacks(cluster, "c", NO_BRIDGE);
        cluster.crashUntilFenced("a");

        NodeReports.passes(cluster, 14, "b", "c");
        assertThat(starts()).startsWith("b", "c", "b", "c");

        NodeReports.passes(cluster, 70, "b");
        assertThat(GuestFindings.answers(cluster.db())).isTrue();
    }

    @Test
    void aMuchOlderReplicaIsPromotedInItsPlaceOnlyWhenAPersonAcceptsTheLoss() {
        cluster.beatsFor(Duration.ofMinutes(3));
        cluster.replicated("db", "b");
        cluster.crashUntilFenced("a");

        NodeReports.passes(cluster, 10, "b");
        assertThat(starts()).containsOnly("b");

        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        NodeReports.passes(cluster, 20, "b");
        assertThat(starts().getLast()).isEqualTo("c");
    }

    @Test
    void aGuestThatItsOwnNodeCannotStartAnyMoreMovesWithoutLoss() {
        cluster.orders.crashes("db");

        NodeReports.passes(cluster, 20, "a", "b");

        assertThat(starts()).containsExactly("a", "b", "c");
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss()).isZero();
    }

    @Test
    void aSwitchoverToANodeThatRefusesEndsWhereItBegan() {
        cluster.ask(new OperatorCommand.Switchover("db", "b"));

        NodeReports.passes(cluster, 5, "b");

        assertThat(starts()).containsExactly("b", "a");
        assertThat(cluster.db().move()).isNull();
    }

    @Test
    void aGuestThatRunsIsNotStoppedToGoToANodeThatLacksSomething() {
        NodeReports.lacks(cluster, "b", NO_BRIDGE);
        NodeReports.lacks(cluster, "c", NO_BRIDGE);

        assertThat(cluster.ask("test", new OperatorCommand.Switchover("db", "b"), null)
                        .answer())
                .isEqualTo("b has no bridge br1");
        cluster.ask(new OperatorCommand.BeginMaintenance("a"));
        NodeReports.passes(cluster, 5);
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();

        NodeReports.lacks(cluster, "c", Map.of());
        NodeReports.passes(cluster, 2);
        assertThat(starts()).containsExactly("c");
    }

    @Test
    void aNewGuestStartsOnTheNextNode() {
        Cluster empty = NodeReports.ready(Cluster.ofThree());
        empty.declare(Guests.db());

        NodeReports.passes(empty, 5, "a");

        assertThat(empty.events(GuestEvent.StartGuest.class))
                .extracting(GuestEvent.StartGuest::node)
                .containsExactly("a", "b");
    }

    @Test
    void theSameReportAgainDecidesNothingAndOneOfAnEndedIncarnationCountsForNothing() {
        NodeReports.lacks(cluster, "b", Map.of("unknown", "has no QEMU"));
        assertThat(cluster.events()).isEmpty();

        Incarnation ended = cluster.machine("b").incarnation;
        cluster.reboot("b");
        cluster.report(new ReadinessReport("b", ended, Duration.ZERO, 0, NO_BRIDGE));
        assertThat(cluster.db().lacks()).isEmpty();
    }

    @Test
    void aGuestThatNoOtherNodeCouldStartHasAnAlertBeforeAnythingFails() {
        AlertedCluster alerted = new AlertedCluster(cluster);
        NodeReports.lacks(cluster, "b", NO_BRIDGE);
        alerted.passes(90);
        assertThat(alerted.messages()).isEmpty();

        NodeReports.lacks(cluster, "c", Map.of("db", "has no user db"));
        alerted.passes(90);

        assertThat(alerted.subjects()).containsExactly("Trouble with the failover of guest db");
        assertThat(alerted.messages().getFirst().body())
                .contains("if a fails, db cannot start: b has no bridge br1, c has no user db");
    }

    @Test
    void aLastSnapshotIsNeverNumberedBelowOneThatAnEarlierIncarnationTook() {
        cluster.orders.crashes("db");
        while (cluster.db().supervised().passedOver().isEmpty()) {
            NodeReports.passes(cluster, 1, "a");
        }
        long refused = cluster.last(GuestEvent.StartGuest.class).epoch();

        cluster.restart("a");
        NodeReports.passes(cluster, 5, "a");

        assertThat(cluster.last(GuestEvent.ReplicateFinal.class).epoch()).isEqualTo(refused);
    }

    private List<String> starts() {
        return cluster.events(GuestEvent.StartGuest.class).stream()
                .map(GuestEvent.StartGuest::node)
                .toList();
    }
}
