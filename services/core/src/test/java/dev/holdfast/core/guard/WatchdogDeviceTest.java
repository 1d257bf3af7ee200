package dev.holdfast.core.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Timing;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The timing of a node with a watchdog device. */
class WatchdogDeviceTest {

    private static final WatchdogDevice EXACT =
            device(IntStream.rangeClosed(3, 45).toArray());
    private static final WatchdogDevice COARSE = device(8, 16);

    @ParameterizedTest
    @CsvSource({
        "quick, 7500, 3000, 11000",
        "fast, 8000, 3000, 12000",
        "default, 11000, 5000, 18000",
        "careful, 21000, 10000, 36000"
    })
    void profilesAreAsTheManualSays(String profile, long leaseMs, long wdMs, long fencedMs) {
        Timing own = EXACT.timingFor(Timing.named(profile));

        assertThat(List.of(own.lease(), own.wd(), own.silenceUntilFenced()))
                .extracting(Duration::toMillis)
                .containsExactly(leaseMs, wdMs, fencedMs);
    }

    @Test
    void guestsOutliveTheSameStallOfTheLogAndTheDeviceIsNeverLaterThanNamed() {
        for (WatchdogDevice device : List.of(EXACT, COARSE)) {
            for (long wdMs = 1000; wdMs <= 60_000; wdMs += 500) {
                Timing cluster = timing(wdMs, 250);
                Timing own = device.timingFor(cluster);
                Duration timeout = device.timeoutWithin(own.wd()).orElseThrow();
                Duration killedAt = own.lease().minus(own.wd()).plus(timeout).minus(WatchdogDevice.TIME_TO_KILL);

                assertThat(killedAt).isGreaterThanOrEqualTo(cluster.lease());
                assertThat(timeout.plus(timeout.dividedBy(50)).plusMillis(250))
                        .isLessThanOrEqualTo(own.wd().plus(own.margin()));
                assertThat(own.feed().multipliedBy(2)).isLessThanOrEqualTo(timeout.minusSeconds(1));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3000, 8", "8001, 16", "60000, 16"})
    void wdIsRoundedUpToWhatTheDeviceHas(long wdMs, long seconds) {
        assertThat(COARSE.timingFor(timing(wdMs, 1000)).wd()).hasSeconds(seconds);
    }

    @Test
    void noTimeoutKeepsAShorterPromise() {
        assertThat(COARSE.timeoutWithin(Duration.ofMillis(7999))).isEmpty();
    }

    private static Timing timing(long wdMs, long marginMs) {
        Duration wd = Duration.ofMillis(wdMs);
        return new Timing(
                "own",
                Duration.ofMillis(500),
                wd.plusSeconds(5),
                wd,
                wd.dividedBy(2),
                Duration.ofMillis(marginMs),
                0.001);
    }

    private static WatchdogDevice device(int... seconds) {
        return new WatchdogDevice(
                "timer", IntStream.of(seconds).mapToObj(Duration::ofSeconds).toList());
    }
}
