package dev.holdfast.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backup.thin.Known;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.backup.BackupLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownBackupsTest {

    private final BackupLedger ledger = new BackupLedger(BackupLedger.Filter.ALL);
    private long sequence;

    @Test
    void theLogGivesEachBackupItsLastVerdictAndLeavesOutAGuestWithoutAKeep() {
        BackupKeep keep = BackupKeep.builder()
                .set(BackupKeep::daily, Duration.ofDays(1))
                .set(BackupKeep::weekly, Duration.ofDays(7))
                .set(BackupKeep::monthly, Duration.ofDays(31))
                .build();
        GuestSpec spec =
                ((GuestSpecReading.Accepted) GuestSpecFile.read(Path.of("../../infra/examples/guest.yaml"))).spec();
        decide(new GuestEvent.GuestDeclared(
                "db",
                spec.with(
                        GuestSpec::backup,
                        BackupPolicy.builder()
                                .set(BackupPolicy::to, "vault")
                                .set(BackupPolicy::every, Duration.ofDays(1))
                                .set(BackupPolicy::keep, keep)
                                .set(BackupPolicy::prove, null)
                                .build())));
        backUp("db", "untried");
        backUp("db", "good", Verdict.PROVEN, Verdict.NOT_PROVEN);
        backUp("db", "rotten", Verdict.PROVEN, Verdict.FAILED);
        backUp("undeclared", "other");

        assertThat(KnownBackups.of(ledger))
                .isEqualTo(Map.of(
                        "db",
                        new Known(
                                keep,
                                Map.of("untried", Verdict.NOT_PROVEN, "good", Verdict.PROVEN, "rotten", Verdict.FAILED),
                                Map.of("untried", Instant.EPOCH, "good", Instant.EPOCH, "rotten", Instant.EPOCH),
                                Set.of("good"))));
    }

    private void backUp(String guest, String id, Verdict... verdicts) {
        Instant at = Instant.EPOCH;
        Backup backup = new Backup(id, "vault", "b", null, at, at, 1, 1, 1, false, Duration.ZERO, "restic 0.14.0", "");
        decide(new BackupEvent.BackupFiled(guest, sequence, id.equals("good") ? "a command" : null, backup, null));
        for (Verdict verdict : verdicts) {
            decide(new BackupEvent.ProofFiled(
                    guest, sequence, null, new Proof(verdict, id, "vault", "b", at, at, 1, null, null, "")));
        }
    }

    private void decide(Event event) {
        ledger.see(new Decision(++sequence, null, event), Instant.EPOCH);
    }
}
