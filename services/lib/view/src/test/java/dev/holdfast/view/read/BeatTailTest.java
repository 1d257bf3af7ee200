package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BeatTailTest {

    private static final Instant NEWEST = Instant.parse("2026-12-23T03:00:00Z");
    private static final Duration WATCHED = Duration.ofSeconds(2);

    @Test
    void ofALogThatStandsStillTheClocksTellSinceWhen() {
        assertThat(BeatTail.byClocks(NEWEST, NEWEST.plusSeconds(130), WATCHED)).isEqualTo(Duration.ofSeconds(130));
    }

    @Test
    void clocksThatCannotBeRightTellNothing() {
        assertThat(BeatTail.byClocks(NEWEST, NEWEST.minusSeconds(60), WATCHED)).as("behind").isNull();
        assertThat(BeatTail.byClocks(NEWEST, NEWEST.plusSeconds(1), WATCHED)).as("less than was watched").isNull();
        assertThat(BeatTail.byClocks(Instant.EPOCH, NEWEST, WATCHED)).as("one shows 1970").isNull();
        assertThat(BeatTail.byClocks(null, NEWEST, WATCHED)).as("there never was one").isNull();
    }
}
