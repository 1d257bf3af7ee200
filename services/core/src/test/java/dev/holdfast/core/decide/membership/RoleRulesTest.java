package dev.holdfast.core.decide.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.decide.RoleHolders;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.event.RoleEvent.MoveRoles;
import dev.holdfast.core.event.RoleEvent.RolesMoveEnded;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.roles.NodeRoles;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the leading roles move, and where guests go meanwhile. */
class RoleRulesTest {

    @Test
    void afterTenCalmMinutesTheControllerLeavesTheBusiestNodeAndThenTheDecisionMakerFollows() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 9);
        assertThat(moves(cluster)).isEmpty();

        minutesPass(cluster, 1);
        assertThat(moves(cluster)).containsExactly("CONTROLLER a>b");
        RoleHolders.are(cluster, "b", "a");
        assertThat(moves(cluster)).containsExactly("CONTROLLER a>b", "DECISION_MAKER a>b");
        RoleHolders.are(cluster, "b", "b");
        minutesPass(cluster, 60);

        assertThat(cluster.events(RolesMoveEnded.class)).hasSize(2).allMatch(RolesMoveEnded::moved);
        assertThat(cluster.events()).as("no guest moves").hasSize(4).allMatch(RoleEvent.class::isInstance);
    }

    @Test
    void nothingMovesWhereNothingIsGained() {
        for (Cluster cluster : List.of(
                withGuestsOn(Cluster.ofThree()),
                withGuestsOn(Cluster.ofThree(), "a", "b", "c"),
                withGuestsOn(Cluster.ofThree(), "a", "b", "b"))) {
            RoleHolders.are(cluster, "a", "a");
            minutesPass(cluster, 60);
            assertThat(moves(cluster)).isEmpty();
        }
    }

    @Test
    void aTieIsLeftOnlyWhereTheSuccessorCanBeChosen() {
        Cluster three = withGuestsOn(Cluster.ofThree(), "a", "b");
        Cluster five = withGuestsOn(Cluster.beating("a", "b", "c", "d", "e"), "a", "b");
        for (Cluster cluster : List.of(three, five)) {
            RoleHolders.are(cluster, "a", "a");
            minutesPass(cluster, 10);
        }

        assertThat(moves(three)).containsExactly("CONTROLLER a>c");
        assertThat(moves(five)).isEmpty();
    }

    @Test
    void theDecisionMakerFollowsTheControllerOnlyFromANodeWithGuests() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "c", "b");
        minutesPass(cluster, 10);
        assertThat(moves(cluster)).isEmpty();

        RoleHolders.are(cluster, "c", "a");
        minutesPass(cluster, 10);
        assertThat(moves(cluster)).containsExactly("DECISION_MAKER a>c");
    }

    @Test
    void nothingMovesWhileAVoterIsNotInSync() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "a", "a");
        cluster.machine("c").roles = NodeRoles.NONE;
        cluster.beatsFor(Duration.ofSeconds(1));
        minutesPass(cluster, 60);
        assertThat(moves(cluster)).isEmpty();

        RoleHolders.are(cluster, "a", "a");
        assertThat(moves(cluster)).hasSize(1);
    }

    @Test
    void aLostVoterARestartAndMaintenanceEachBeginTheCalmAnew() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "a", "a");
        cluster.crashUntilFenced("c");
        minutesPass(cluster, 20);
        cluster.reboot("c");
        minutesPass(cluster, 9);
        cluster.ask(new OperatorCommand.BeginMaintenance("c"));
        minutesPass(cluster, 20);
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.ask(new OperatorCommand.EndMaintenance("c"));
        minutesPass(cluster, 9);
        assertThat(moves(cluster)).isEmpty();

        minutesPass(cluster, 1);
        assertThat(moves(cluster)).hasSize(1);
    }

    @Test
    void aMoveThatFailsIsGivenUpAndDoublesThePause() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 10);
        minutesPass(cluster, 2);
        assertThat(cluster.last(RolesMoveEnded.class).moved()).isFalse();

        minutesPass(cluster, 19);
        assertThat(moves(cluster)).hasSize(1);
        minutesPass(cluster, 1);
        assertThat(moves(cluster)).hasSize(2);
    }

    @Test
    void aControllerThatLandsOnAsBusyANodeIsAMissAndNothingFollowsIt() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a", "b");
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 10);

        RoleHolders.are(cluster, "b", "a");
        minutesPass(cluster, 19);

        assertThat(cluster.last(RolesMoveEnded.class).moved()).isFalse();
        assertThat(moves(cluster)).containsExactly("CONTROLLER a>c");
    }

    @Test
    void aMoveEndsWhenAVoterFallsSilent() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 10);

        cluster.crashUntilSuspect("b");

        assertThat(cluster.last(RolesMoveEnded.class).result()).isEqualTo("b is not live");
    }

    @Test
    void aNewGuestAvoidsAControllerThatHasSettledUnlessItPrefersIt() {
        Cluster fresh = Cluster.ofThree();
        RoleHolders.are(fresh, "a", "a");
        fresh.declare(Guests.db());
        assertThat(fresh.last(GuestEvent.StartGuest.class).node()).isEqualTo("a");

        Cluster cluster = Cluster.ofThree();
        RoleHolders.are(cluster, "a", "a");
        minutesPass(cluster, 10);
        cluster.declare(Guests.db());
        assertThat(cluster.startedOn()).isEqualTo("b");
        cluster.declare(Guests.namedOn("web", "a"));
        assertThat(cluster.startedOn()).isEqualTo("a");
    }

    @Test
    void heartbeatsWithoutRolesLeaveNoTraceInTheState() {
        Cluster cluster = withGuestsOn(Cluster.ofThree(), "a");
        cluster.crashUntilFenced("c");

        assertThat(cluster.state().nodes().values()).allMatch(node -> node.roles() == null);
    }

    private static Cluster withGuestsOn(Cluster cluster, String... nodes) {
        for (int i = 0; i < nodes.length; i++) {
            cluster.declare(Guests.namedOn("guest" + i, nodes[i]));
            cluster.orders.carryOutAll();
        }
        cluster.mark();
        return cluster;
    }

    private static void minutesPass(Cluster cluster, int minutes) {
        cluster.alertClockJumps(Duration.ofMinutes(minutes));
        cluster.beatsFor(Duration.ofSeconds(2));
    }

    private static List<String> moves(Cluster cluster) {
        return cluster.events(MoveRoles.class).stream()
                .map(move -> move.role() + " " + move.node() + ">" + move.to())
                .toList();
    }
}
