package dev.holdfast.core.fence;

import static java.time.LocalDateTime.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class RetestTest {

    private static final Retest FIRST_SUNDAY = Retest.parse("first sunday 03:00");

    @Test
    void theNextDayIsInTheFirstMonthOfAQuarter() {
        assertThat(FIRST_SUNDAY.next(parse("2026-11-30T10:00"))).isEqualTo("2027-01-03T03:00");
        assertThat(FIRST_SUNDAY.next(parse("2027-01-03T02:59"))).isEqualTo("2027-01-03T03:00");
        assertThat(FIRST_SUNDAY.next(parse("2027-01-03T03:00"))).isEqualTo("2027-04-04T03:00");
        assertThat(Retest.parse(" Last  Friday 9:30").next(parse("2027-03-31T00:00")))
                .isEqualTo("2027-04-30T09:30");
        assertThat(Retest.parse("third monday 23:59").next(parse("2027-07-01T00:00")))
                .isEqualTo("2027-07-19T23:59");
    }

    @Test
    void testsMayBeAskedForDuringOneDay() {
        assertThat(FIRST_SUNDAY.open(parse("2027-01-03T02:59"))).isEmpty();
        assertThat(FIRST_SUNDAY.open(parse("2027-01-03T03:00"))).contains(parse("2027-01-03T03:00"));
        assertThat(FIRST_SUNDAY.open(parse("2027-01-04T02:59"))).isPresent();
        assertThat(FIRST_SUNDAY.open(parse("2027-01-04T03:00"))).isEmpty();
        assertThat(FIRST_SUNDAY.open(parse("2027-02-07T03:00"))).isEmpty();
    }

    @Test
    void anotherFormIsRefusedWithAnExample() {
        for (String text :
                List.of("", "sunday 03:00", "fifth sunday 03:00", "first sonday 03:00", "first sunday 24:00")) {
            assertThatThrownBy(() -> Retest.parse(text))
                    .hasMessageStartingWith("'" + text + "'")
                    .hasMessageEndingWith("such as 'first sunday 03:00'");
        }
    }
}
