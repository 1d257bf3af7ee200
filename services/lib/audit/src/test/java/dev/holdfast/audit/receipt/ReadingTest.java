package dev.holdfast.audit.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.receipt.Reading.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReadingTest {

    private static final Instant NIGHT = Instant.parse("2026-12-23T03:00:00Z");

    private final Reading last = reading(NIGHT, "c/1.1", 100, 10);

    private static Reading reading(Instant wall, String life, long clockSeconds, long offset) {
        return new Reading(wall, Map.of("c", new Tick(life, Duration.ofSeconds(clockSeconds), offset)));
    }

    private Duration until(Reading later) {
        return last.until(later, Duration.ofSeconds(17)).orElse(null);
    }

    @Test
    void theWallClocksCountWhereANodeThatLivedThroughItAgrees() {
        assertThat(until(reading(NIGHT.plusMillis(18_200), "c/1.1", 118, 60))).isEqualTo(Duration.ofMillis(18_200));
    }

    @Test
    void whereTheyDisagreeThatNodeIsBelieved() {
        assertThat(until(reading(NIGHT.plusSeconds(3_618), "c/1.1", 118, 60))).as("an hour off")
                .isEqualTo(Duration.ofSeconds(18));
        assertThat(until(reading(Instant.EPOCH, "c/1.1", 118, 60))).as("1970").isEqualTo(Duration.ofSeconds(18));
    }

    @Test
    void afterAPowerCutOfAllOnlyTheWallClocksTell() {
        assertThat(until(reading(NIGHT.plusSeconds(488), "c/2.1", 5, 12))).isEqualTo(Duration.ofSeconds(488));
    }

    @Test
    void aNodeThatStoppedBeatingInBetweenDidNotLiveThroughIt() {
        Reading later = new Reading(NIGHT.plusSeconds(488), Map.of(
                "c", new Tick("c/1.1", Duration.ofSeconds(120), 40), "b", new Tick("b/2.1", Duration.ofSeconds(60), 200)));

        assertThat(until(later)).isEqualTo(Duration.ofSeconds(488));
    }

    @Test
    void aNodeThatStaysDeadAfterAPowerCutOfAllDidNotLiveThroughIt() {
        Tick returned = new Tick("b/2.1", Duration.ZERO, 12).then(new Tick("b/2.1", Duration.ofSeconds(2), 20));
        Tick dead = last.nodes().get("c").then(new Tick("c/1.1", Duration.ofMillis(100_500), 11));
        Tick alive = dead.then(new Tick("c/1.1", Duration.ofSeconds(118), 19));

        assertThat(until(new Reading(NIGHT.plusSeconds(488), Map.of("b", returned, "c", dead)))).hasSeconds(488);
        assertThat(until(new Reading(NIGHT.plusSeconds(488), Map.of("b", returned, "c", alive)))).hasSeconds(18);
    }

    @Test
    void wallClocksThatCannotBeRightTellNothing() {
        assertThat(until(reading(NIGHT.minusSeconds(60), "c/2.1", 5, 12))).as("it ended before it began").isNull();
        assertThat(until(reading(NIGHT.plusSeconds(10), "c/2.1", 5, 12))).as("less than was proven").isNull();
        assertThat(until(reading(NIGHT.plus(Duration.ofDays(800)), "c/2.1", 5, 12))).as("years").isNull();
    }

    @Test
    void whatIsSaidToHaveBeenSilentBeforeCounts() {
        Reading later = reading(NIGHT.plusSeconds(18), "c/1.1", 118, 60);

        assertThat(last.before(Duration.ofSeconds(3)).until(later, Duration.ZERO)).contains(Duration.ofSeconds(21));
        assertThat(last.before(null)).isEqualTo(last);
    }
}
