package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.plan.UpsStatus;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpsReadingTest {

    @ParameterizedTest
    @CsvSource({
        "OL CHRG LB, 30, ONLINE,",
        "OB DISCHRG, 600.50, BATTERY, PT10M",
        "OB, 0, BATTERY,",
        "ALARM OB LB, 900, LOW,",
        "FSD OL, 900, LOW,",
        "OB LB CAL, 30, ONLINE,",
        "WAIT, 30, SILENT,"
    })
    void onlyABatteryInUseCounts(String flags, String runtime, UpsStatus status, Duration left) {
        assertThat(UpsReading.parse(
                        "battery.runtime.low: 1\nbattery.runtime: " + runtime + "\nups.status: " + flags + "\n"))
                .extracting("status", "runtime")
                .containsExactly(status, left);
    }

    @ParameterizedTest
    @CsvSource({
        "OB, 900, OB LB, 900, BATTERY,",
        "OL, 900, OB LB, 900, BATTERY,",
        "OB LB, 900, OB LB, 900, LOW,",
        "OL, 900, FSD OL, 900, LOW,",
        "OL, 900, OB, 20, BATTERY,",
        "OB, 900, OB, 20, BATTERY, PT15M",
        "OB, 30, OB, 20, BATTERY, PT30S",
        "OB LB, 20, OL, 20, ONLINE,"
    })
    void oneReadingMakesNoBatteryLow(
            String first, int firstLeft, String next, int nextLeft, UpsStatus status, Duration left) {
        assertThat(reading(next, nextLeft).confirmedBy(reading(first, firstLeft)))
                .extracting("status", "runtime")
                .containsExactly(status, left);
    }

    private static UpsReading reading(String flags, int runtime) {
        return UpsReading.parse("battery.runtime: " + runtime + "\nups.status: " + flags + "\n");
    }
}
