package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LastBeatsTest {

    private final LastBeats beats = new LastBeats();

    @Test
    void theTimeSinceABeatIsThatOfTheNodeThatHasBeatenForLongestSince() {
        beats.add(acknowledged("a", 1, 1_000, 11), 13);
        beats.add(acknowledged("b", 1, 50_000, 12), 14);
        beats.add(acknowledged("a", 1, 9_000, 13), 15);
        beats.add(acknowledged("b", 1, 55_000, 14), 16);

        assertThat(beats.since(10)).isEqualTo(Duration.ofSeconds(8));
        assertThat(beats.since(11)).isEqualTo(Duration.ofSeconds(5));
        assertThat(beats.since(16)).isZero();
    }

    @Test
    void theSilenceOfANodeThatReturnsIsNoTimeSinceABeat() {
        beats.add(acknowledged("a", 1, 1_000, 7), 10);
        beats.add(acknowledged("a", 1, 115_000, 10), 501);
        beats.add(acknowledged("a", 1, 121_000, 10), 502);
        beats.add(acknowledged("a", 1, 121_500, 502), 503);
        beats.add(acknowledged("a", 1, 122_000, 503), 504);

        assertThat(beats.since(500)).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void aNewIncarnationCountsTheTimeSinceABeatOfTheOneBefore() {
        beats.add(acknowledged("a", 1, 900_000, 7), 10);
        beats.add(acknowledged("a", 2, 1_000, 11), 12);
        beats.add(acknowledged("a", 2, 61_000, 12), 13);

        assertThat(beats.since(10)).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void theAgeOfABeatIsToldByTheClockOfTheNodeThatReadIt() {
        beats.add(beat("a", 100, Map.of()), 10);
        beats.add(beat("b", 9_000, Map.of("a", seenAt(6_000))), 11);

        assertThat(beats.age("a")).contains(Duration.ofMillis(3_000));
    }

    @Test
    void ofSeveralWitnessesTheOneThatHasWaitedLongestCounts() {
        beats.add(beat("a", 100, Map.of()), 10);
        beats.add(beat("b", 9_000, Map.of("a", seenAt(8_900))), 11);
        beats.add(beat("c", 70_000, Map.of("a", seenAt(69_000))), 12);

        assertThat(beats.age("a")).contains(Duration.ofMillis(1_000));
    }

    @Test
    void aWitnessThatReadAnOlderBeatSaysNothingOfTheNewest() {
        beats.add(beat("b", 9_000, Map.of("a", seenAt(6_000))), 11);
        beats.add(beat("a", 700, Map.of()), 12);

        assertThat(beats.age("a")).isEmpty();
        assertThat(beats.behind("a")).contains(0L);
        assertThat(beats.behind("b")).contains(1L);
    }

    @Test
    void aNodeThatIsNotNearTheEndOfTheLogHasNoAge() {
        assertThat(beats.age("a")).isEmpty();
        assertThat(beats.of("a")).isEmpty();
    }

    private static Heartbeat.Seen seenAt(long millis) {
        return new Heartbeat.Seen(new Incarnation(1, 1), 1, 10, Duration.ofMillis(millis));
    }

    private static Heartbeat acknowledged(String node, int boot, long sentAtMillis, long ackedOffset) {
        return beat(node, boot, sentAtMillis, Map.of(), ackedOffset);
    }

    private static Heartbeat beat(String node, long sentAtMillis, Map<String, Heartbeat.Seen> seen) {
        return beat(node, 1, sentAtMillis, seen, -1);
    }

    private static Heartbeat beat(String node, int boot, long sentAtMillis, Map<String, Heartbeat.Seen> seen, long ackedOffset) {
        return new Heartbeat(
                node, "topic", new Incarnation(boot, 1), "boot", 1, seen, 0, ackedOffset, Duration.ofMillis(sentAtMillis),
                Duration.ofSeconds(10), Duration.ofSeconds(5), "process", 1, Map.of(), null);
    }
}
