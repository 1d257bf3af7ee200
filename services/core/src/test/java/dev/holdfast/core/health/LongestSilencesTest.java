package dev.holdfast.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three nodes send a heartbeat each second, and all clocks agree. */
class LongestSilencesTest {

    private Duration now = Duration.ZERO;
    private final LongestSilences silences = new LongestSilences(() -> now);
    private final Map<String, Heartbeat.Seen> seen = new HashMap<>();
    private final Map<String, Long> acked = new HashMap<>();
    private Incarnation ofA = new Incarnation(1, 1);
    private long offset;

    @Test
    void nodesThatKeepSendingHaveNone() {
        seconds(10, "a", "b", "c");

        assertThat(silences.all()).isEqualTo(Map.of("a", Duration.ZERO, "b", Duration.ZERO, "c", Duration.ZERO));
    }

    @Test
    void aSilenceCountsOnceTheNodeIsBack() {
        seconds(3, "a", "b", "c");
        seconds(4, "b", "c");
        assertThat(silences.all()).containsEntry("a", Duration.ZERO);

        seconds(1, "a", "b", "c");

        assertThat(silences.all()).containsEntry("a", Duration.ofSeconds(4)).containsEntry("b", Duration.ZERO);
    }

    @Test
    void aNodeThatRestartedDidNotComeBackFromIt() {
        seconds(3, "a", "b", "c");
        seconds(4, "b", "c");
        ofA = new Incarnation(2, 1);

        seconds(1, "a", "b", "c");

        assertThat(silences.all()).containsEntry("a", Duration.ZERO);
    }

    @Test
    void oneWitnessIsNotEnough() {
        seconds(3, "a", "b", "c");
        seconds(4, "b");

        seconds(1, "a", "b", "c");

        assertThat(silences.all()).containsEntry("a", Duration.ZERO);
    }

    @Test
    void heartbeatsThatWereWrittenIntoAStallProveNothing() {
        seconds(3, "a", "b", "c");
        seconds(1, "b", "c");
        Map<String, Long> last = Map.copyOf(acked);
        for (int i = 0; i < 5; i++) {
            acked.putAll(last);
            seconds(1, "b", "c");
        }

        seconds(1, "a");

        assertThat(silences.all()).containsEntry("a", Duration.ofSeconds(2));
    }

    @Test
    void afterADayTheLongestOfTheLaterOnesIsLeft() {
        silence(5);
        now = now.plusHours(2);
        silence(2);
        silence(3);
        assertThat(silences.all()).containsEntry("a", Duration.ofSeconds(5));

        now = now.plusHours(23);

        assertThat(silences.all()).containsEntry("a", Duration.ofSeconds(3));
    }

    private void silence(int length) {
        seconds(3, "a", "b", "c");
        seconds(length, "b", "c");
        seconds(1, "a", "b", "c");
    }

    private void seconds(int count, String... nodes) {
        for (int i = 0; i < count; i++) {
            now = now.plusSeconds(1);
            Stream.of(nodes).forEach(this::beat);
        }
    }

    private void beat(String node) {
        Incarnation incarnation = "a".equals(node) ? ofA : new Incarnation(1, 1);
        Map<String, Heartbeat.Seen> others = new HashMap<>(seen);
        others.remove(node);
        offset++;
        silences.read(
                new Heartbeat(
                        node,
                        "topic",
                        incarnation,
                        "boot",
                        offset,
                        others,
                        0,
                        acked.getOrDefault(node, -1L),
                        now,
                        Duration.ZERO,
                        Duration.ZERO,
                        "process",
                        1,
                        Map.of(),
                        null),
                offset);
        seen.put(node, new Heartbeat.Seen(incarnation, offset, offset, now));
        acked.put(node, offset);
    }
}
