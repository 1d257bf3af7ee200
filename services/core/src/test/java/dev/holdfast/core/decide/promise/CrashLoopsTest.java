package dev.holdfast.core.decide.promise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.promise.GuardReport;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule V8. */
@NullMarked
class CrashLoopsTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void raiseRules() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V5, "ann"));
    }

    private void reportCrashes(String node, int crashes) {
        cluster.machine(node).guard = new GuardReport(Map.of(), true, Map.of(), null, crashes);
        cluster.beatsFor(Duration.ofSeconds(1));
    }

    private String headline() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO)).headline();
    }

    @Test
    void theFourthCrashMovesTheGuestsAwayWithoutLoss() {
        reportCrashes("a", 3);
        assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();

        reportCrashes("a", 4);
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isNotEqualTo("a");
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).dataLoss()).isZero();
        assertThat(headline()).contains("The process of node a has crashed again and again, so it takes no guests");
    }

    @Test
    void theNodeTakesGuestsAgainWhenNoCrashCountsAnyMore() {
        reportCrashes("b", 4);
        reportCrashes("b", 1);
        assertThat(cluster.node("b").takesGuests()).isFalse();

        reportCrashes("b", 0);

        assertThat(cluster.node("b").takesGuests()).isTrue();
    }

    @Test
    void ifSeveralNodesCrashNoneIsClosedAndAPersonIsTold() {
        reportCrashes("b", 4);

        reportCrashes("c", 4);
        reportCrashes("a", 4);

        assertThat(cluster.state().nodes().values()).allMatch(NodeState::takesGuests);
        assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();
        assertThat(headline()).contains("has crashed again and again");
    }

    @Test
    void nodesThatCrashTogetherKeepTheirGuestsThoughOneReportsItFirst() {
        reportCrashes("b", 3);
        reportCrashes("c", 3);

        reportCrashes("a", 4);

        assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();
    }

    @Test
    void thatAlsoHoldsIfTheFirstCrashOfTheOthersDidNotCount() {
        reportCrashes("b", 2);
        reportCrashes("c", 2);

        reportCrashes("a", 4);

        assertThat(cluster.events(GuestEvent.MoveBegun.class)).isEmpty();
    }

    @Test
    void oneCrashElsewhereDoesNotKeepTheGuestsOnTheNode() {
        reportCrashes("b", 1);

        reportCrashes("a", 4);

        assertThat(cluster.events(GuestEvent.MoveBegun.class)).hasSize(1);
    }

    @Test
    void anUnstableNodeStaysClosedUntilAnotherHasCrashedAsOften() {
        reportCrashes("b", 4);

        reportCrashes("c", 3);

        assertThat(cluster.node("b").takesGuests()).isFalse();
    }

    @Test
    void aGuestThatCanStartNowhereElseStartsOnAnUnstableNode() {
        cluster.declare(Guests.allowedOn("a", "b"));
        reportCrashes("b", 4);

        cluster.crashUntilFenced("a");
        cluster.beatsFor(Duration.ofSeconds(2));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(cluster.db().mayRunOn("b")).isTrue();
        assertThat(cluster.events(NodeEvent.StabilityChanged.class))
                .extracting(NodeEvent.StabilityChanged::unstable)
                .containsExactly(true, false, true);
    }

    @Test
    void aVmFailsOverToItsMirrorOnAnUnstableNode() {
        Cluster mirrored = MirroredCluster.withDisk(MirroredCluster.SMALL, Guests.PATIENT);
        mirrored.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V5, "ann"));
        mirrored.declare(mirrored.db().spec().with(GuestSpec::maxDataLoss, Duration.ofMinutes(1)));
        mirrored.machine("c").guard = new GuardReport(Map.of(), true, Map.of(), null, 4);
        mirrored.beatsFor(Duration.ofSeconds(1));
        assertThat(mirrored.node("c").unstable()).isTrue();

        mirrored.crashUntilFenced("a");

        assertThat(mirrored.last(GuestEvent.PromoteReplica.class).mirror()).isNotNull();
    }
}
