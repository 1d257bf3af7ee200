package dev.holdfast.core.decide.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.AcceptLoss;
import dev.holdfast.core.message.OperatorCommand.BeginMaintenance;
import dev.holdfast.core.message.OperatorCommand.ConfirmOff;
import dev.holdfast.core.message.OperatorCommand.DrainNode;
import dev.holdfast.core.message.OperatorCommand.Request;
import dev.holdfast.core.message.OperatorCommand.RequestStart;
import dev.holdfast.core.message.OperatorCommand.RequestStop;
import dev.holdfast.core.message.OperatorCommand.Switchover;
import dev.holdfast.core.message.Seen;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A command is refused if what the person saw has changed in a way that matters to it. */
class SeenRuleTest {

    private static final ConfirmOff A_IS_OFF = new ConfirmOff("a");
    private static final AcceptLoss ACCEPT = new AcceptLoss("db");

    private Cluster cluster = Cluster.withDbOnA();

    @Test
    void aNodeThatHasStayedSilentCountsAsOff() {
        cluster.crashUntilSuspect("a");
        Seen seen = look(A_IS_OFF);
        cluster.beatsFor(Duration.ofSeconds(2));

        assertThat(ask(A_IS_OFF, seen).accepted()).isTrue();
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.FENCED);
    }

    @Test
    void aNodeThatHasSentAHeartbeatSinceIsNotFencedThoughItIsSilentAgain() {
        cluster.crashUntilSuspect("a");
        Seen seen = look(A_IS_OFF);
        cluster.beat("a");
        cluster.crashUntilSuspect("a");

        assertThat(ask(A_IS_OFF, seen).summary())
                .isEqualTo("refused: a has sent a heartbeat since you looked, so it was "
                        + "not off; it is suspect now; look again before you repeat this");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertThat(ask(A_IS_OFF, null).accepted()).isTrue();
    }

    @Test
    void aNewerIncarnationRefusesWhatWasMeantForTheOldOneButNotMaintenance() {
        cluster.crashUntilSuspect("a");
        Seen seen = look(A_IS_OFF);
        cluster.reboot("a");

        assertThat(ask(new DrainNode("a"), seen).accepted()).isFalse();
        assertThat(ask(new BeginMaintenance("a"), seen).accepted()).isTrue();
        cluster.crashUntilSuspect("a");
        assertThat(ask(A_IS_OFF, seen).answer())
                .startsWith("a has started since you looked: it is incarnation 2.1 now");
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void theNewestHeartbeatMakesUpForAPublishedStateThatLags() {
        ClusterState published = cluster.state();
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.beat("a");
        Heartbeat newest = (Heartbeat) cluster.inputs().getLast().body();
        cluster.crashUntilSuspect("a");

        assertThat(ask(A_IS_OFF, SeenRule.of(published, A_IS_OFF, _ -> Optional.empty()))
                        .accepted())
                .isFalse();
        assertThat(ask(A_IS_OFF, SeenRule.of(published, A_IS_OFF, _ -> Optional.of(newest)))
                        .accepted())
                .isTrue();
    }

    @Test
    void whatWasSeenInAnotherClusterRefusesAnyCommand() {
        cluster.crashUntilSuspect("a");
        Seen elsewhere = new Seen("cluster-2", look(A_IS_OFF).node(), null);

        assertThat(ask(A_IS_OFF, elsewhere).answer()).startsWith("this is cluster cluster-1, not the one that you saw");
        assertThat(ask(new RequestStart("db"), elsewhere).accepted()).isFalse();
    }

    @Test
    void aRefusedCommandStaysRefusedWhenItIsRepeated() {
        cluster.crashUntilSuspect("a");
        String id = ask(A_IS_OFF, new Seen("cluster-2", null, null)).commandId();
        cluster.mark();

        cluster.read(
                "operator.commands", "a", new OperatorCommand(id, "day", "", Instant.EPOCH, A_IS_OFF, look(A_IS_OFF)));

        assertThat(cluster.events()).isEmpty();
    }

    @Test
    void theLossThatWasSeenIsAccepted() {
        waitsWithTooMuchLoss();
        Seen seen = look(ACCEPT);

        assertThat(seen.guest().loss()).isGreaterThan(Duration.ofSeconds(5));
        assertThat(ask(ACCEPT, seen).accepted()).isTrue();
    }

    @Test
    void theLossOfAnotherSnapshotIsNotAccepted() {
        waitsWithTooMuchLoss();
        Seen seen = look(ACCEPT);
        cluster.lapse("b", Lapsed.Reason.STOPPED);

        assertThat(ask(ACCEPT, seen).answer())
                .startsWith("db would now start from another snapshot (epoch 1 no. 1 of a) and lose 15500 ms");
        assertThat(cluster.db().lossAccepted()).isFalse();
    }

    @Test
    void aLargerLossIsNotAcceptedAndASmallerOneIs() {
        waitsWithTooMuchLoss();

        assertThat(ask(ACCEPT, losing(Duration.ofSeconds(2))).answer())
                .startsWith("db would now lose 10500 ms, not 2000 ms");
        assertThat(ask(ACCEPT, losing(Duration.ofHours(1))).accepted()).isTrue();
    }

    @Test
    void aGuestThatHasFailedOverIsNeitherStoppedNorMovedFromAnOldPage() {
        Seen seen = look(new RequestStop("db"));
        cluster.crashUntilFenced("a");
        cluster.orders.carryOutAll();

        assertThat(ask(new RequestStop("db"), seen).answer()).startsWith("db was started since you looked: on b");
        assertThat(ask(new Switchover("db", null), seen).answer()).startsWith("db was started since you looked");
    }

    @Test
    void aGuestThatKeepsRestartingInPlaceCanBeStopped() {
        Seen seen = look(new RequestStop("db"));
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(3));
        cluster.orders.carryOutAll();

        assertThat(look(new RequestStop("db")).guest().epoch())
                .isGreaterThan(seen.guest().epoch());
        assertThat(ask(new RequestStop("db"), seen).accepted()).isTrue();
    }

    /** The copy on b is 10 s old, that on c 15 s. */
    private void waitsWithTooMuchLoss() {
        cluster = Cluster.ofThree();
        cluster.declare(Guests.losingAtMost(Duration.ofSeconds(1)));
        cluster.orders.carryOutAll();
        cluster.replicated("db", "c");
        cluster.beatsFor(Duration.ofSeconds(5));
        cluster.replicated("db", "b");
        cluster.beatsFor(Duration.ofSeconds(10));
        cluster.crashUntilFenced("a");
    }

    private Seen losing(Duration loss) {
        Seen.Guest guest = look(ACCEPT).guest();
        return new Seen("cluster-1", null, new Seen.Guest(guest.epoch(), guest.node(), guest.snapshot(), loss));
    }

    private Seen look(Request request) {
        return SeenRule.of(cluster.state(), request, _ -> Optional.empty());
    }

    private CommandAnswered ask(Request request, Seen seen) {
        return cluster.ask("nightshift", request, seen);
    }
}
