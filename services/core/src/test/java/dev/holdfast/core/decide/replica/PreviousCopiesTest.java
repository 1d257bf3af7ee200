package dev.holdfast.core.decide.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.MirroredCluster;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.safety.CopyRule;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreviousCopiesTest {

    private static final CopyRule.WriteLog FIRST_LOG = new CopyRule.WriteLog(1, 1, 2);
    private static final Duration SECOND_RUN = Duration.ofSeconds(2);

    @Test
    void aCrashAndThenTheDeathOfTheNodeLoseOnlyTheNewRun() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        Mirror proof = cluster.db().mirror();
        String generation = cluster.db().generationId();
        assertThat(cluster.startedOn()).isEqualTo("a");
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", cluster.db())).isFalse();

        cluster.crashUntilFenced("a");
        assertThat(cluster.db().waiting().reason()).startsWith("c has every write from before its restart");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        assertThat(cluster.db().generationId()).isNotEqualTo(generation);
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.PromoteReplica.class))
                .extracting("node", "mirror")
                .containsExactly("c", proof);
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss())
                .isBetween(SECOND_RUN, SECOND_RUN.plusSeconds(3));
    }

    @Test
    void aSecondCrashKeepsTheSameMirror() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        crash(cluster);

        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).mirror().epoch())
                .isEqualTo(1);
    }

    @Test
    void theLogGoesOnlyWhenItsOwnNodeHasAReplicaOfTheNewRun() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        cluster.replicated("db", "b");
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", cluster.db())).isFalse();
        cluster.replicated("db", "c");
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", cluster.db())).isTrue();

        Cluster other = crashed(MirroredCluster.SMALL);
        MirroredCluster.mirrorOn(other, "b");
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", other.db())).isFalse();
        other.replicated("db", "c");
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", other.db())).isTrue();
    }

    @Test
    void aReplicaOfTheNewRunIsPreferred() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        cluster.replicated("db", "b");

        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));

        assertThat(cluster.last(GuestEvent.PromoteReplica.class))
                .extracting("node", "mirror")
                .containsExactly("b", null);
    }

    @Test
    void theAcceptedLossDoesNotCoverAnOlderReplica() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        GuestEvent.PromoteReplica order = cluster.last(GuestEvent.PromoteReplica.class);

        cluster.report(new ReplicaReport.PromoteFailed(
                "db", "c", order.incarnation(), order.epoch(), Mirror.UNUSABLE + "damaged"));
        cluster.beatsFor(Duration.ofSeconds(10));

        assertThat(cluster.last(GuestEvent.PromoteReplica.class)).isEqualTo(order);
        assertThat(cluster.db().waiting().reason()).contains("promoting b would lose");
    }

    @Test
    void aPersonCanGiveUpAMirrorThatKeepsFailing() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        cluster.orders.promoteFailed(cluster.last(GuestEvent.PromoteReplica.class));
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        cluster.beatsFor(Duration.ofSeconds(5));
        cluster.orders.promoteFailed(cluster.last(GuestEvent.PromoteReplica.class));
        cluster.beatsFor(Duration.ofSeconds(10));

        assertThat(cluster.db().previousCopy()).isEmpty();
    }

    @Test
    void aPromotionThatFailsForAMomentIsTriedAgainWithoutAsking() {
        Cluster cluster = crashed(MirroredCluster.SMALL);
        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));

        cluster.orders.promoteFailed(cluster.last(GuestEvent.PromoteReplica.class));
        cluster.beatsFor(Duration.ofSeconds(5));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("c");
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).mirror()).isNotNull();
    }

    @Test
    void aLogInDoubtProvesNoPreviousCopy() {
        Cluster cluster = crashed(MirroredCluster.SMALL);

        cluster.logLoses(3);
        cluster.beatsFor(Duration.ofSeconds(1));

        assertThat(cluster.db().previousCopy()).isEmpty();
        assertThat(CopyRule.mayDelete(FIRST_LOG, "c", cluster.db())).isFalse();
    }

    @Test
    void aLargeMachineRestartsFromItsMirrorAndItsOldVolumeStaysUntilTheNewRunHasAReplica() {
        Cluster cluster = crashed(MirroredCluster.LARGE);
        assertThat(cluster.startedOn()).isEqualTo("c");
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss()).isZero();
        assertThat(cluster.events(GuestEvent.SetAside.class)).isEmpty();

        cluster.replicated("db", "b");

        assertThat(cluster.last(GuestEvent.SetAside.class))
                .extracting("node", "surplus")
                .containsExactly("a", 1L);
    }

    @Test
    void ifThatNodeDiesTooItGoesBackToItsOldVolume() {
        Cluster cluster = crashed(MirroredCluster.LARGE);
        cluster.mark();

        cluster.crashUntilFenced("c");
        assertThat(cluster.db().waiting().reason()).startsWith("a has every write from before its restart");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        cluster.orders.carryOutAll();

        assertThat(cluster.startedOn()).isEqualTo("a");
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.last(GuestEvent.GuestRecovered.class).dataLoss())
                .isBetween(SECOND_RUN, SECOND_RUN.plusSeconds(3));
    }

    @Test
    void aLargeMachineRestartsInPlaceIfItsMirrorCannotBePromoted() {
        Cluster cluster = MirroredCluster.withDisk(MirroredCluster.LARGE, RestartPolicy.DEFAULT);
        cluster.orders.crashes("db");
        cluster.beatsFor(Duration.ofSeconds(3));

        cluster.orders.promoteFailed(cluster.last(GuestEvent.PromoteReplica.class));
        cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(cluster.startedOn()).isEqualTo("a");
    }

    /** Only voters show a cold start, so the mirror's node still seems to be alive. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void aNonVoterThatIsFirstAfterAnOutageKeepsItsMachineWhetherTheMirrorReturnsOrNot(String returning) {
        Cluster cluster = largeMachineOnNonVoter();
        cluster.crash("a", "b", "c", "d");
        cluster.silenceFor(Duration.ofMinutes(10));
        cluster.mark();

        cluster.reboot("d");
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).node()).isEqualTo("c");
        cluster.orders.forgetAll();
        cluster.reboot("b");
        cluster.reboot(returning);
        cluster.beatsFor(Duration.ofSeconds(20));
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.GuestRecovered.class))
                .extracting("node", "dataLoss")
                .containsExactly("d", Duration.ZERO);
        assertThat(cluster.events(GuestEvent.SetAside.class)).extracting("node").doesNotContain("d");
    }

    @Test
    void aLargeMachineThatWasStoppedInOrderStartsInPlace() {
        Cluster cluster = MirroredCluster.withDisk(MirroredCluster.LARGE, RestartPolicy.DEFAULT);
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();

        cluster.ask(new OperatorCommand.RequestStart("db"));

        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.db().mayRunOn("a")).isTrue();
    }

    @Test
    void aMachineOnADamagedVolumeGoesToItsMirrorWithoutLoss() {
        Cluster cluster = MirroredCluster.withDisk(MirroredCluster.SMALL, RestartPolicy.DEFAULT);

        cluster.report(new GuestReport.VolumeChecked(
                "db", 1, "a", cluster.node("a").incarnation(), cluster.node("a").sentAt(), "I/O error"));
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.GuestRecovered.class))
                .extracting("node", "dataLoss")
                .containsExactly("c", Duration.ZERO);
        assertThat(cluster.db().surplus())
                .as("what the disk holds becomes a branch")
                .isEmpty();
    }

    private static Cluster largeMachineOnNonVoter() {
        Cluster cluster = MirroredCluster.withDisk(MirroredCluster.LARGE, RestartPolicy.DEFAULT);
        cluster.members("d");
        cluster.beatsFor(Duration.ofSeconds(2));
        cluster.replicated("db", "d");
        cluster.ask(new OperatorCommand.Switchover("db", "d", true, 0));
        cluster.orders.carryOutAll();
        assertThat(cluster.startedOn()).isEqualTo("d");
        MirroredCluster.mirrorOn(cluster, "c");
        return cluster;
    }

    /** The first run has lasted a minute since its replicas, and the second has begun. */
    private static Cluster crashed(long diskBytes) {
        Cluster cluster = MirroredCluster.withDisk(diskBytes, RestartPolicy.DEFAULT);
        cluster.beatsFor(Duration.ofMinutes(1));
        crash(cluster);
        return cluster;
    }

    private static void crash(Cluster cluster) {
        cluster.orders.crashes("db");
        while (cluster.orders.open().isEmpty()) {
            cluster.beatsFor(Cluster.TIMING.beat());
        }
        cluster.orders.carryOutAll();
        cluster.beatsFor(SECOND_RUN);
    }
}
