package dev.holdfast.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** 02:30 in Berlin. Its clocks skip that time on 2026-03-29, and repeat it on 2026-10-25. */
class BackupCalendarTest {

    @ParameterizedTest
    @CsvSource({
        "P1D,  2026-01-10T12:00:00Z, 2026-01-10T01:30:00Z, 2026-01-11T01:30:00Z",
        "P1D,  2026-01-10T01:30:00Z, 2026-01-10T01:30:00Z, 2026-01-11T01:30:00Z",
        "P1D,  2026-03-29T01:10:00Z, 2026-03-28T01:30:00Z, 2026-03-29T01:30:00Z",
        "P1D,  2026-03-29T01:40:00Z, 2026-03-29T01:30:00Z, 2026-03-30T00:30:00Z",
        "P1D,  2026-10-25T01:10:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "P1D,  2026-10-25T01:40:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "PT6H, 2026-01-10T00:00:00Z, 2026-01-09T19:30:00Z, 2026-01-10T01:30:00Z",
        "PT1M, 2026-10-25T01:10:00Z, 2026-10-25T00:59:00Z, 2026-10-25T02:00:00Z",
        "P7D,  2026-01-14T12:00:00Z, 2026-01-11T01:30:00Z, 2026-01-18T01:30:00Z",
    })
    void eachTimeComesOnce(Duration every, Instant now, Instant last, Instant next) {
        BackupCalendar calendar =
                BackupCalendar.of(policy(every, "Europe/Berlin")).orElseThrow();

        assertThat(calendar.last(now)).isEqualTo(last);
        assertThat(calendar.next(now)).isEqualTo(next);
    }

    @Test
    void aZoneThatThisJvmDoesNotKnowIsReadButHasNoCalendar() {
        assertThat(BackupCalendar.of(policy(Duration.ofDays(1), "Mars/Olympus")))
                .isEmpty();
    }

    private static BackupPolicy policy(Duration every, String zone) {
        return BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, every)
                .set(BackupPolicy::prove, null)
                .set(BackupPolicy::at, "02:30")
                .set(BackupPolicy::zone, zone)
                .build();
    }
}
