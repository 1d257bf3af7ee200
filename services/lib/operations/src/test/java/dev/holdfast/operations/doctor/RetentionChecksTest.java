package dev.holdfast.operations.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.retention.Kept;
import dev.holdfast.messaging.retention.LogDisk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RetentionChecksTest {

    private static final String JOURNAL = "audit.journal";
    private static final long GIB = 1L << 30;

    @Test
    void aJournalThatIsKeptForLessThanItShouldBeIsAWarning() {
        assertThat(RetentionChecks.journal(Optional.of(Kept.first(Duration.ofDays(30), 0))).verdict()).isEqualTo(Verdict.WARN);
        assertThat(RetentionChecks.journal(Optional.of(Kept.first(Duration.ofDays(400), 0))).verdict()).isEqualTo(Verdict.OK);
        assertThat(RetentionChecks.journal(Optional.of(Kept.first(null, 0))).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void recordsThatAreGoneBeforeTheirTimeAreTold() {
        Map<String, Kept> kept = Map.of(JOURNAL, Kept.first(Duration.ofDays(400), 100));

        assertThat(RetentionChecks.begins(kept, Map.of(JOURNAL, 100L)).verdict()).isEqualTo(Verdict.OK);
        Check check = RetentionChecks.begins(kept, Map.of(JOURNAL, 7_757L));
        assertThat(check.verdict()).isEqualTo(Verdict.WARN);
        assertThat(check.measured()).isEqualTo("records deleted early: audit.journal (7657 records)");
    }

    @Test
    void aDiskThatWillBeFullIsToldLongBefore() {
        // Ten days of 1 GiB each are there, and 390 more will come.
        Map<String, Kept> kept = Map.of(JOURNAL, new Kept(Duration.ofDays(400), 0, List.of(new Kept.Mark(Duration.ZERO, 0)), 0));

        assertThat(room(kept, 500 * GIB)).extracting(Check::verdict).isEqualTo(Verdict.OK);
        Check small = room(kept, 100 * GIB);
        assertThat(small.verdict()).isEqualTo(Verdict.WARN);
        assertThat(small.measured())
                .isEqualTo("the log uses 10 GiB, 100 GiB free, and grows by 1.0 GiB a day: full in 100 d");
        assertThat(room(kept, 5 * GIB).verdict()).isEqualTo(Verdict.FAIL);
    }

    private static Check room(Map<String, Kept> kept, long free) {
        LogDisk disk = new LogDisk(1_000 * GIB, free, Map.of(JOURNAL, 10 * GIB));
        RoomForecast forecast = RoomForecast.of(
                disk, kept, Map.of(JOURNAL, 0L), Map.of(JOURNAL, 1_000_000L), Duration.ofDays(10));
        return RetentionChecks.room("b", disk, forecast);
    }
}
