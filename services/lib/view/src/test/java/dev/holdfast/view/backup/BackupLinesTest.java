package dev.holdfast.view.backup;

import static dev.holdfast.core.backup.Proof.Verdict.FAILED;
import static dev.holdfast.core.backup.Proof.Verdict.NOT_PROVEN;
import static dev.holdfast.core.backup.Proof.Verdict.PROVEN;
import static dev.holdfast.view.backup.Samples.DAILY;
import static dev.holdfast.view.backup.Samples.MIB;
import static dev.holdfast.view.backup.Samples.backup;
import static dev.holdfast.view.backup.Samples.day;
import static dev.holdfast.view.backup.Samples.proof;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.output.OutputFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupLinesTest {

    private static final Instant NOW = day(4).plus(Duration.ofHours(14));
    private static final List<Backup> THREE = List.of(backup(0, 900 * MIB), backup(2, 100 * MIB), backup(4, 300 * MIB));
    private static final Proof PASSED = proof(PROVEN, 0, 1, "200");

    private static GuestBackups guest(BackupPolicy policy, Backups backups) {
        return new GuestBackups("db", policy, backups, NOW, Duration.ZERO, Secrets.NONE);
    }

    private static Backups proofs(Proof proven, Proof unproven) {
        return new Backups(null, null, null, null, false, THREE, null, proven, unproven, null, null);
    }

    private static GuestBackups at(TargetFacts target, List<Backup> recent) {
        return guest(DAILY, new Backups(null, null, null, null, false, recent, null, null, null, target, null));
    }

    private static String room(GuestBackups... guests) {
        return TargetRoom.of(List.of(guests)).getFirst().sentence();
    }

    @Test
    void theAgeOfABackupNeverStandsWithoutItsProof() {
        BackupPolicy off = DAILY.toBuilder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::prove, null)
                .build();

        assertThat(guest(DAILY, proofs(PASSED, null)).summary()).isEqualTo("backup 14 h old, proven 3 days ago");
        assertThat(guest(DAILY, proofs(null, proof(NOT_PROVEN, 4, 4, "busy"))).summary())
                .isEqualTo("backup 14 h old, never proven");
        assertThat(guest(DAILY, proofs(PASSED, proof(FAILED, 4, 4, "x"))).summary())
                .isEqualTo("backup 14 h old, proof FAILED 14 h ago");
        assertThat(guest(off, proofs(null, null)).summary()).isEqualTo("backup 14 h old, proofs are off");
        assertThat(guest(DAILY, Backups.NONE).summary()).isEqualTo("no backup yet");
    }

    @Test
    void aBackupFromBeforeALongOutageIsNotSoundThoughTheLogDoesNotCallItLate() {
        GuestBackups later = new GuestBackups("db", DAILY, proofs(PASSED, null), day(25), Duration.ZERO, Secrets.NONE);

        assertThat(guest(DAILY, proofs(PASSED, null)).isSound()).isTrue();
        assertThat(later.isSound()).isFalse();
        assertThat(later.setbacks()).singleElement().asString().contains("made 21 days ago", "backup now db");
    }

    @Test
    void progressAndFailuresAreShownWithoutPasswordsOrControlCharacters() {
        BackupOrder order =
                new BackupOrder(7, BackupOrder.Kind.MAKE, "b", null, "vault", null, null, null, false, null);
        BackupFailure failure =
                new BackupFailure(BackupFailure.Kind.UNREACHABLE, "c", "https://u:hunter22@vault\u001b[2J", day(4));
        GuestBackups guest = guest(
                DAILY,
                new Backups(
                        order,
                        new BackupProgress("sending", 256 * MIB, 1_024 * MIB),
                        null,
                        null,
                        true,
                        THREE,
                        failure,
                        null,
                        null,
                        null,
                        null));

        assertThat(BackupLines.LISTING.lines(OutputFormat.TEXT, List.of(guest)).getLast())
                .contains(
                        "backup 14 h old (late), never proven  300 MiB",
                        "backup under way on node b: sending, 256 MiB of 1.0 GiB (25 %)",
                        "last backup failed 14 h ago on node c: https://u:(masked)@vault [2J");
        assertThat(Json.line(guest.fields()))
                .contains("\"ageMs\":50400000", "\"late\":true")
                .doesNotContain("hunter22");
    }

    @Test
    void theNextBackupIsShownByItsIntervalOrInItsOwnZone() {
        Duration made = Duration.ofHours(-4);
        BackupTimes times = new BackupTimes(
                made, Map.of(), made, made, made, null, null, null, 0, null, null, List.of(), null, null, null, null,
                null, null);
        Backups backups = new Backups(null, null, null, null, false, THREE, null, null, null, null, times);
        Instant noon = Instant.parse("2026-01-10T12:00:00Z");
        BackupPolicy nightly = BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, DAILY.every())
                .set(BackupPolicy::keep, DAILY.keep())
                .set(BackupPolicy::prove, null)
                .set(BackupPolicy::at, "02:30")
                .set(BackupPolicy::zone, "Europe/Berlin")
                .build();

        assertThat(new GuestBackups("db", DAILY, backups, noon, Duration.ZERO, Secrets.NONE).next())
                .isEqualTo("2026-01-11 08:00 UTC");
        assertThat(new GuestBackups("db", DAILY, backups, noon, Duration.ofDays(1), Secrets.NONE).next())
                .isEqualTo("due now");
        GuestBackups atNight = new GuestBackups("db", nightly, backups, noon, Duration.ZERO, Secrets.NONE);
        assertThat(atNight.next()).isEqualTo("2026-01-11 02:30 Europe/Berlin");
        assertThat(Json.line(atNight.fields())).contains("\"nextAt\":\"2026-01-11T01:30:00");
    }

    @Test
    void spaceLastsByAllGuestsTogetherWithoutFirstBackupsAndFromItsNewestFigure() {
        GuestBackups older = at(new TargetFacts(true, 1L, day(0)), THREE);
        GuestBackups newer = at(new TargetFacts(true, 14_700 * MIB, day(4)), THREE);

        assertThat(room(older, newer, at(null, List.of(backup(0, 9_000 * MIB)))))
                .isEqualTo(
                        "Target vault: 14 GiB free, noted 14 h ago. It lasts about 10 weeks at 1.4 GiB a week. Thinning is not counted. "
                                + "Left out: 1 guest without a second backup.");
        assertThat(room(at(new TargetFacts(true, 7_350 * MIB, day(-52)), THREE)))
                .contains("noted 56 days ago", "about 2 weeks");
    }

    @Test
    void theOffsiteCopyIsShownFromTheNewestBackupWithTheAgeOfThatNews() {
        TargetFacts facts = new TargetFacts(true, null, null);
        GuestBackups older = at(facts.with(new OffsiteCopy(day(0), day(3), null, day(0))), List.of(backup(0, MIB)));
        GuestBackups newer = at(facts.with(new OffsiteCopy(day(3), day(40), null, day(4))), THREE);

        assertThat(room(older, newer))
                .endsWith("Off-site copy: 38 h old, locked until " + BackupText.time(day(40))
                        + ". A node read this 14 h ago.");
        assertThat(room(older)).contains("4 days old, its lock ENDED at " + BackupText.time(day(3)));
        assertThat(room(older, at(facts, THREE))).doesNotContain("Off-site");
    }

    @Test
    void spaceThatIsNotNotedIsUnknownWithItsRemedy() {
        assertThat(room(at(new TargetFacts(true, null, null), THREE)))
                .contains("space left unknown", "backup space' at the target");
        assertThat(room(at(null, List.of()))).isEqualTo("Target vault: space left unknown until the first backup.");
    }

    @Test
    void theShortSentenceCountsGuestsWithoutProofOrBackup() {
        BackupLines lines = new BackupLines(
                List.of(
                        guest(DAILY, proofs(PASSED, null)),
                        guest(DAILY, proofs(null, null)),
                        guest(DAILY, Backups.NONE),
                        guest(DAILY, proofs(PASSED, proof(FAILED, 4, 4, "x")))),
                NOW);

        assertThat(lines.summary())
                .isEqualTo("Backups of 4 guests: at most 14 h old, 1 proven at most 3 days ago, "
                        + "1 with a FAILED proof, 1 never proven, 1 with no backup yet.");
    }

    @Test
    void nothingIsAddedWhereNoGuestHasBackups() {
        BackupLines none = new BackupLines(ClusterState.EMPTY, NOW);

        assertThat(none.after("All is well.")).isEqualTo("All is well.");
        assertThat(none.withTargets(none.withSummary(Fields.of("name", "clinic")))
                        .map())
                .containsOnlyKeys("name");
    }
}
