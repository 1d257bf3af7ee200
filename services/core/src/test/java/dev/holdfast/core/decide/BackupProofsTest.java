package dev.holdfast.core.decide;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static dev.holdfast.core.decide.BackedUpCluster.UNPROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.event.BackupEvent.BackupLate;
import dev.holdfast.core.event.BackupEvent.ProofFiled;
import dev.holdfast.core.event.BackupEvent.ProveBackup;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.health.BackupFindings.Problem;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RequestProof;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackupProofsTest {

    @Test
    void theFirstBackupIsProvenAtOnceByANodeThatNeitherRunsTheGuestNorMadeIt() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        String id = world.made();

        assertThat(world.order())
                .extracting(BackupOrder::kind, BackupOrder::node, BackupOrder::backup)
                .containsExactly(BackupOrder.Kind.PROVE, "c", id);
    }

    @Test
    void aBackupThatFailedItsProofIsNotTheGoodOneAndTheNextIsThoroughAndProvenAtOnce() {
        BackedUpCluster world = BackedUpCluster.settled(DAILY);
        Backup good = BackedUpCluster.good(world.backups()).orElseThrow();
        world.passes(Duration.ofDays(7));
        world.made();
        world.proved(Verdict.FAILED);
        assertThat(BackedUpCluster.good(world.backups())).contains(good);
        assertThat(world.problems()).containsExactly(Problem.PROOF_FAILED);
        assertThat(world.order()).isNull();

        world.passes(DAY);
        assertThat(world.order().thorough()).isTrue();
        String next = world.made();
        assertThat(world.order())
                .extracting(BackupOrder::backup, BackupOrder::thorough)
                .containsExactly(next, false);
        world.proved(Verdict.NOT_PROVEN);
        assertThat(world.problems()).containsExactly(Problem.PROOF_FAILED);
        world.passes(Duration.ofMinutes(1));
        world.proved(Verdict.PROVEN);
        assertThat(world.problems()).isEmpty();
    }

    @Test
    void anOldBackupThatPassesDoesNotHideThatTheNewestFailed() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.made();
        world.proved(Verdict.FAILED);
        world.cluster.ask(new RequestProof("db", "ABCD"));
        world.ticks();
        world.cluster.report(BackedUpCluster.proofReport("db", world.order(), Verdict.PROVEN, "abcd" + "0".repeat(60)));

        assertThat(world.backups().proven()).isNotNull();
        assertThat(BackedUpCluster.good(world.backups())).isEmpty();
        assertThat(world.problems()).containsExactly(Problem.PROOF_FAILED);
    }

    @Test
    void aProofOfAnotherBackupThanTheOneOrderedDoesNotPass() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.made();
        world.cluster.report(BackedUpCluster.proofReport("db", world.order(), Verdict.PROVEN, "f".repeat(64)));

        assertThat(world.cluster.last(ProofFiled.class).proof().verdict()).isEqualTo(Verdict.NOT_PROVEN);
    }

    @Test
    void whatIsNotProvenIsTriedOnOtherNodesLessAndLessOftenAndSaidAfterADay() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.made();
        for (int hour = 0; hour < 23; hour++) {
            if (world.order() != null) {
                world.proved(Verdict.NOT_PROVEN);
            }
            world.passes(Duration.ofHours(1));
        }
        assertThat(world.cluster.events(ProveBackup.class))
                .extracting(prove -> prove.order().node())
                .startsWith("c", "b", "a", "c")
                .hasSize(9);
        assertThat(world.problems()).isEmpty();

        world.passes(Duration.ofHours(1));
        assertThat(world.problems()).containsExactly(Problem.LONG_NOT_PROVEN);
        world.cluster.declare(Guests.db().with(GuestSpec::backup, UNPROVEN));
        assertThat(world.problems()).isEmpty();
    }

    @Test
    void aProofThatNeverEndsGivesWayBeforeTheBackupIsLate() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.made();
        world.worksFor(Duration.ofHours(35));
        assertThat(world.order().kind()).isEqualTo(BackupOrder.Kind.PROVE);

        world.worksFor(Duration.ofHours(1));
        assertThat(world.order().kind()).isEqualTo(BackupOrder.Kind.MAKE);
        assertThat(world.cluster.events(BackupLate.class)).isEmpty();
    }

    @Test
    void aLongProofGivesItsNodeToTheBackupOfAnotherGuest() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.made();
        world.cluster.ask(new OperatorCommand.BeginMaintenance("b"));
        world.cluster.declare(Guests.namedOn("web", "a").with(GuestSpec::backup, DAILY));
        world.cluster.orders.carryOutAll();
        world.worksFor(Duration.ofMinutes(20));
        assertThat(world.cluster.guest("web").backups().waiting())
                .isEqualTo("each node that could do it works for another guest");

        world.worksFor(Duration.ofMinutes(10));
        assertThat(world.cluster.guest("web").backups().order().node()).isEqualTo("c");
        assertThat(world.order()).isNull();
    }

    @Test
    void backupsThatTakeLongerThanTheirIntervalAreProvenToo() {
        BackedUpCluster world = new BackedUpCluster(BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, Duration.ofMinutes(1))
                .set(BackupPolicy::prove, DAY)
                .build());
        world.worksFor(Duration.ofMinutes(3));
        world.made();

        assertThat(world.order().kind()).isEqualTo(BackupOrder.Kind.PROVE);
    }
}
