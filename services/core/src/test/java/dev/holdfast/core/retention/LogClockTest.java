package dev.holdfast.core.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogClockTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Incarnation SECOND = new Incarnation(1, 2);

    @Test
    void oneClockAloneLetsNoTimePass() {
        LogClock begun = LogClock.BEGIN.after(List.of(beat("a", FIRST, 10), beat("b", FIRST, 500), beat("c", FIRST, 7)), 3);

        assertThat(begun.now()).isZero();
        assertThat(begun.after(List.of(beat("a", FIRST, 70), beat("b", FIRST, 70_000_000), beat("c", FIRST, 67)), 3).now())
                .isEqualTo(Duration.ofSeconds(60));
        assertThat(begun.after(List.of(beat("b", FIRST, 70_000_000)), 3).now()).isZero();
    }

    @Test
    void aNodeThatBeganAnewSaysNothingOfTheTimeBefore() {
        LogClock begun = LogClock.BEGIN.after(List.of(beat("a", FIRST, 900), beat("b", FIRST, 900), beat("c", FIRST, 900)), 3);

        LogClock anew = begun.after(List.of(beat("a", FIRST, 960), beat("b", SECOND, 5), beat("c", SECOND, 5)), 3);
        assertThat(anew.now()).isZero();
        assertThat(anew.after(List.of(beat("b", SECOND, 65), beat("c", SECOND, 65)), 3).now()).isEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void aLogThatStandsStillLetsNoTimePass() {
        List<Heartbeat> last = List.of(beat("a", FIRST, 10), beat("b", FIRST, 10));

        assertThat(LogClock.BEGIN.after(last, 3).after(last, 3).after(last, 3).now()).isZero();
    }

    @Test
    void whoeverCountsGoesOnWhereTheOneBeforeWas() {
        LogClock clock = LogClock.BEGIN.after(List.of(beat("a", FIRST, 1), beat("b", FIRST, 2)), 3)
                .after(List.of(beat("a", FIRST, 11), beat("b", SECOND, 12), beat("c", FIRST, 3)), 3);

        assertThat(LogClock.parse(clock.text())).isEqualTo(clock);
        assertThat(LogClock.parse(LogClock.BEGIN.text())).isEqualTo(LogClock.BEGIN);
    }

    private static Heartbeat beat(String node, Incarnation incarnation, long sentAtSeconds) {
        return new Heartbeat(node, "topic", incarnation, "boot", 1, Map.of(), 0, -1, Duration.ofSeconds(sentAtSeconds),
                Duration.ofSeconds(10), Duration.ofSeconds(5), "process", 1, Map.of(), null);
    }
}
