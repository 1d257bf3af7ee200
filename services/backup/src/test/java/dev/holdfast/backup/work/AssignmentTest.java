package dev.holdfast.backup.work;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** How old a backup's data is said to be, and what an unfinished proof says. */
class AssignmentTest {

    private static final Instant SEEN = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant NOW = SEEN.plusSeconds(300);

    private final Assignment backup =
            new Assignment(TestGuests.spec("db", ""), TestGuests.order(1, BackupOrder.Kind.MAKE, null), SEEN);

    @Test
    void dataDoesNotGetYoungerWhileTheOrderWaits() {
        assertThat(backup.dataAt(TestGuests.REPLICA, NOW)).isEqualTo(SEEN.minusSeconds(40));
    }

    @Test
    void aNewerReplicaIsYoungerOnlyByAClockThatCanBeCompared() {
        Duration later = Duration.ofSeconds(160);

        assertThat(backup.dataAt(new Snapshot("s6", 3, 6, later, "a", TestGuests.FIRST), NOW))
                .isEqualTo(SEEN.plusSeconds(20));
        assertThat(backup.dataAt(new Snapshot("s6", 4, 1, later, "c", TestGuests.FIRST), NOW))
                .isEqualTo(SEEN.minusSeconds(40));
        assertThat(backup.dataAt(new Snapshot("s6", 3, 6, Duration.ofDays(1), "a", TestGuests.FIRST), NOW))
                .isEqualTo(NOW);
    }

    @Test
    void troubleOnTheNodeIsNoFailedProof() {
        Assignment proof = new Assignment(backup.spec(), TestGuests.order(1, BackupOrder.Kind.PROVE, null), SEEN);

        assertThat(proof.failed(BackupFailure.Kind.OTHER, "killed"))
                .isInstanceOfSatisfying(
                        BackupReport.ProofFailed.class,
                        report -> assertThat(report.proof().verdict()).isEqualTo(Proof.Verdict.NOT_PROVEN));
    }
}
