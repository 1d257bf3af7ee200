package dev.holdfast.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.work.TestGuests;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node serves of backups. */
public class BackupMetricsTest {

    @Test
    void theAgeIsThatOfTheDataAndOfTheProofThatPassed() {
        try (Measures node = new Measures()) {
            node.guests = List.of(backedUp());

            assertThat(node.values())
                    .containsEntry(series("age_seconds"), 600.0)
                    .containsEntry(series("added_bytes"), 7.0)
                    .containsEntry(series("proof_age_seconds"), 90.0)
                    .containsEntry(series("proof_interval_seconds"), 3600.0)
                    .containsEntry(series("proof_failed"), 0.0)
                    .containsEntry(series("late"), 1.0)
                    .containsEntry(series("failed"), 0.0)
                    .containsEntry(series("target_free_bytes"), 1000.0)
                    .containsEntry(series("target_allows_deletion"), 0.0);
        }
    }

    @Test
    void aGuestWithoutBackupsHasNoSeries() {
        try (Measures node = new Measures()) {
            node.guests = List.of(backedUp());
            node.text();

            node.guests = List.of(TestGuests.guest(
                    TestGuests.spec("db", ""), new GuestPhase.Idle(), backedUp().backups()));

            assertThat(node.text()).doesNotContain("holdfast_backup_");
        }
    }

    private static String series(String name) {
        return "holdfast_backup_" + name + "{guest=\"db\",target=\"vault\"}";
    }

    /** Its last proof could not be tried, which is no failure. */
    public static GuestState backedUp() {
        Instant now = Measures.NOW;
        Backup backup = new Backup(
                "ab", "vault", "b", null, now.minusSeconds(600), now, 1, 9, 7, false, Duration.ZERO, "restic", "");
        Proof passed =
                new Proof(Proof.Verdict.PROVEN, "ab", "vault", "b", now, now.minusSeconds(90), 9, null, null, "");
        Proof untried = new Proof(Proof.Verdict.NOT_PROVEN, "ab", "vault", "b", now, now, 9, null, null, "");
        return TestGuests.guest(
                TestGuests.spec("db", "backup: {to: vault, prove: 1h}"),
                new GuestPhase.Idle(),
                new Backups(
                        null,
                        null,
                        null,
                        null,
                        true,
                        List.of(backup),
                        null,
                        passed,
                        untried,
                        new TargetFacts(true, 1000L, now),
                        null));
    }
}
