package dev.holdfast.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.FillingDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FillRuleTest {

    private static final long GIB = 1L << 30;
    private static final long SIZE = 1_000 * GIB;

    private final FillRule rule = new FillRule("/srv/volumes");
    private final List<FillingDisk> warnings = new ArrayList<>();
    private long used = 100 * GIB;
    private int hour;

    @Test
    void aDiskWarnsFromEightyPercentUntilItIsBelowSeventyEight() {
        assertThat(List.of(warns(799, 80), warns(800, 80), warns(780, 80), warns(779, 80), warns(790, 80)))
                .containsExactly(false, true, true, false, false);
    }

    @Test
    void noSettingLetsADiskBecomeFullWithoutAWarning() {
        assertThat(List.of(warns(990, 100), warns(999, 100))).containsExactly(false, true);
        assertThat(new FillRule("tank").see(SIZE, 900 * GIB, 100, Duration.ZERO))
                .isPresent();
    }

    @Test
    void aSmallDiskThatIsHalfEmptyDoesNotWarn() {
        assertThat(rule.see(GIB, GIB / 2, 80, Duration.ZERO)).isEmpty();
    }

    @Test
    void growthByDayAndNightIsFoundAfterADay() {
        grows(24, _ -> 5);
        assertThat(warnings).isEmpty();

        grows(1, _ -> 5);

        assertThat(warnings.getLast().use()).isEqualTo("22 % used, 775 GiB free, full in 7 days at this rate");
    }

    @Test
    void growthInOfficeHoursIsFoundAfterThreeDays() {
        grows(73, hour -> hour % 24 >= 8 && hour % 24 < 18 ? 10 : 0);

        assertThat(warnings).extracting(FillingDisk::fullInDays).containsExactly(6);
    }

    @Test
    void growthThatLeavesMoreThanAWeekIsNoWarning() {
        grows(10 * 24, _ -> 2);

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 23, 70, 90})
    void aFirstCopyOfHalfTheDiskInTenHoursIsNoTrend(int begin) {
        grows(8 * 24, hour -> hour >= begin && hour < begin + 10 ? 50 : hour % 6 == 0 ? 1 : 0);

        assertThat(warnings).isEmpty();
    }

    @Test
    void whatComesEachNightAndGoesAgainIsNoTrend() {
        grows(8 * 24, hour -> hour % 24 < 20 ? 20 : -100);

        assertThat(warnings).isEmpty();
    }

    @Test
    void aTrendEndsAsSoonAsRoomIsMade() {
        grows(30, _ -> 6);
        assertThat(warnings).isNotEmpty();

        assertThat(rule.see(SIZE, used - 50 * GIB, 80, Duration.ofHours(hour).minusMinutes(59)))
                .isEmpty();
    }

    private boolean warns(long usedGib, int warnsAt) {
        return rule.see(SIZE, usedGib * GIB, warnsAt, Duration.ZERO).isPresent();
    }

    private void grows(int hours, IntToLongFunction gibInHour) {
        for (int end = hour + hours; hour < end; hour++) {
            used += gibInHour.applyAsLong(hour) * GIB;
            rule.see(SIZE, used, 80, Duration.ofHours(hour)).ifPresent(warnings::add);
        }
    }
}
