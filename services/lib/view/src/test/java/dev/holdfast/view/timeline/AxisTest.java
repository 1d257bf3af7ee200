package dev.holdfast.view.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.timeline.Axis.Tick;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

class AxisTest {

    private static final Instant FROM = Instant.parse("2026-10-29T10:07:03Z");

    private static List<Tick> ticks(Duration length, String zone) {
        return new Axis(FROM, FROM.plus(length), ZoneId.of(zone)).ticks();
    }

    @Test
    void aMinuteIsLabelledWithSeconds() {
        assertThat(ticks(Duration.ofMinutes(1), "UTC"))
                .extracting(Tick::label)
                .containsExactly("10:07:10", "10:07:20", "10:07:30", "10:07:40", "10:07:50");
    }

    @Test
    void hoursAreRoundInAZoneWithHalfAnHour() {
        assertThat(ticks(Duration.ofHours(4), "Asia/Kolkata"))
                .extracting(Tick::label)
                .containsExactly("16:00", "17:00", "18:00", "19:00");
    }

    @Test
    void aDateStandsAtItsMidnightBeforeAndAfterSummerTimeEnds() {
        ZoneId zone = ZoneId.of("America/New_York");

        List<Tick> ticks = ticks(Duration.ofDays(5), zone.getId());

        assertThat(ticks)
                .extracting(Tick::label)
                .containsExactly("30 Oct 2026", "31 Oct 2026", "1 Nov 2026", "2 Nov 2026");
        assertThat(ticks)
                .extracting(tick -> tick.at().atZone(zone).toLocalTime())
                .containsOnly(LocalTime.MIDNIGHT);
    }

    @Test
    void tenYearsHaveAsFewLabelsAsAnHour() {
        assertThat(ticks(Duration.ofDays(3_650), "UTC")).hasSizeBetween(5, 6);
    }

    @Test
    void aSingleMomentHasNoLabel() {
        assertThat(ticks(Duration.ZERO, "UTC")).isEmpty();
    }
}
