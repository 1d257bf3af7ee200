package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import java.time.Duration;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code backup} in a guest's file. */
class BackupSectionTest {

    private static final String GUEST = "name: db\ncommand: [db]\nport: 9000\nprobe: {kind: tcp}\n";

    @Test
    void aGuestWithoutItIsWrittenWithoutIt() {
        assertThat(accepted("").backup()).isNull();
        assertThat(GuestSpecText.yaml(accepted(""))).doesNotContain("backup");
    }

    @Test
    void aTargetIsEnough() {
        assertThat(accepted("backup: {to: vault}").backup())
                .isEqualTo(BackupPolicy.builder()
                        .set(BackupPolicy::to, "vault")
                        .set(BackupPolicy::every, Duration.ofDays(1))
                        .set(BackupPolicy::prove, Duration.ofDays(7))
                        .build());
    }

    @Test
    void daysAndWeeksAreUnits() {
        BackupKeep keep = BackupKeep.builder()
                .set(BackupKeep::daily, Duration.ofDays(3))
                .set(BackupKeep::weekly, Duration.ofDays(70))
                .set(BackupKeep::monthly, Duration.ZERO)
                .build();

        assertThat(accepted(
                                "backup: {to: vault, every: 6H, keep: {daily: 3 d, weekly: 10W, monthly: 0d}, prove: Never}")
                        .backup())
                .isEqualTo(BackupPolicy.builder()
                        .set(BackupPolicy::to, "vault")
                        .set(BackupPolicy::every, Duration.ofHours(6))
                        .set(BackupPolicy::keep, keep)
                        .set(BackupPolicy::prove, null)
                        .build());
    }

    @Test
    void aTimeOfDayNeedsNoQuotesAndIsThatOfThisMachineWithoutAZone() {
        assertThat(accepted("backup: {to: vault, at: 14:30, zone: Asia/Tokyo}").backup())
                .extracting(BackupPolicy::at, BackupPolicy::zone)
                .containsExactly("14:30", "Asia/Tokyo");
        assertThat(accepted("backup:\n  to: vault\n  at: 2:30").backup())
                .extracting(BackupPolicy::at, BackupPolicy::zone)
                .containsExactly("02:30", ZoneId.systemDefault().getId());
    }

    /** An older node proves the backups of a newer one, and reads this text in them. */
    @Test
    void keysOfThisReleaseAreWrittenOnlyIfTheyAreUsed() {
        assertThat(GuestSpecText.yaml(accepted("backup: {to: vault}")))
                .doesNotContain(" at:", "zone:", "onShutdown:", "retryError:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{to: vault}",
                "{to: vault, at: '02:30', zone: '+02:00', every: 6h}",
                "{to: '007', every: 90s, prove: none, keep: {daily: 0d, weekly: 25h}}"
            })
    void whatIsWrittenIsReadAgain(String backup) {
        GuestSpec spec = accepted("backup: " + backup);

        assertThat(GuestSpecFile.parse("written", GuestSpecText.yaml(spec)))
                .isEqualTo(new GuestSpecReading.Accepted(spec));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{every: 24h}                      | backup.to           | to: vault",
                "{to: vault, every: daily}         | backup.every        | 24h or 14d",
                "{to: vault, every: 1s}            | backup.every        | 10 s",
                "{to: vault, at: 870}              | backup.at           | in quotes",
                "{to: vault, at: 24:00}            | backup.at           | 23:59",
                "{to: vault, at: 2:30, every: 36h} | backup.every        | whole days",
                "{to: vault, at: 2:30, zone: Bern} | backup.zone         | Europe/Berlin",
                "{to: vault, prove: 1M}            | backup.prove        | minutes",
                "{to: vault, keep: {daily: 7}}     | backup.keep.daily   | a unit",
                "{to: vault, keep: {monthly: 12m}} | backup.keep.monthly | 365d",
                "{to: vault, keep: {dayly: 7d}}    | backup.keep.dayly   | Did you mean daily",
            })
    void aMistakeNamesItsFieldAndTheRemedy(String backup, String field, String remedy) {
        GuestSpecReading reading = GuestSpecFile.parse("db.yaml", GUEST + "backup: " + backup);

        assertThat(((GuestSpecReading.Refused) reading).problems())
                .singleElement()
                .asString()
                .contains(field, remedy);
    }

    private static GuestSpec accepted(String more) {
        return ((GuestSpecReading.Accepted) GuestSpecFile.parse("db.yaml", GUEST + more)).spec();
    }
}
