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
import dev.holdfast.operations.restore.SmallCluster;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import dev.holdfast.view.backup.BackupFields;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.output.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                ((GuestSpecReading.Accepted) GuestSpecFile.read(Path.of("../../../infra/examples/guest.yaml"))).spec();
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

    @Test
    void aRemovalEndsAHistoryUnlessTheNextGuestTakesOverItsData(@TempDir Path folder) throws IOException {
        BackupKeep shorter = BackupKeep.DEFAULT.with(BackupKeep::monthly, Duration.ZERO);
        List<String> ids = List.of("a".repeat(64), "b".repeat(64), "c".repeat(64));
        declare(BackupKeep.DEFAULT);
        backUp("db", ids.get(0));
        decide(new GuestEvent.GuestRemoved("db"));
        declare(BackupKeep.DEFAULT);
        decide(new GuestEvent.DataTakenOver("db", null));
        backUp("db", ids.get(1));
        decide(new GuestEvent.GuestRemoved("db"));
        declare(shorter);
        Backup incomplete = new Backup(
                ids.get(2),
                "vault",
                "b",
                null,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                1,
                1,
                false,
                Duration.ZERO,
                "restic",
                "",
                "not copied");
        decide(new BackupEvent.BackupFiled("db", sequence, null, incomplete, null));

        Known known = KnownBackups.of(ledger).get("db");

        assertThat(known.keep()).isEqualTo(shorter);
        assertThat(known.removed())
                .containsExactly(new Known.Removed(BackupKeep.DEFAULT, Set.of(ids.get(0), ids.get(1))));
        assertThat(known.incomplete()).containsExactly(ids.get(2));
        List<String> lines = ledger.backups("db").stream()
                .map(entry -> Json.line(BackupFields.listed(entry, shorter, true)))
                .toList();
        assertThat(KnownBackups.in(Files.write(folder.resolve("list"), lines))).isEqualTo(Map.of("db", known));
    }

    @Test
    void inTheListOfAnOlderReleaseALongPauseEndsAHistory(@TempDir Path folder) throws IOException {
        List<String> lines = Stream.of("1 01-01", "2 01-02", "3 06-01")
                .map(each -> """
                        {"guest":"db","target":"vault","id":"%s","at":"2025-%sT02:00:00Z","onLog":true,
                         "keep":{"dailyMs":0,"weeklyMs":0,"monthlyMs":0}}""".formatted(each.substring(0, 1).repeat(64), each.substring(2)))
                .toList();

        assertThat(KnownBackups.in(Files.write(folder.resolve("list"), lines))
                        .get("db")
                        .removed())
                .extracting(Known.Removed::backups)
                .containsExactly(Set.of("1".repeat(64), "2".repeat(64)));
    }

    private void declare(BackupKeep keep) {
        GuestSpec spec = SmallCluster.shop("").with(GuestSpec::name, "db");
        decide(new GuestEvent.GuestDeclared(
                "db", spec.with(GuestSpec::backup, spec.backup().with(BackupPolicy::keep, keep))));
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
