package dev.holdfast.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.plan.UpsStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpsHistoryTest {

    private UpsHistory history = new UpsHistory(UpsHistory.Memory.AT_BOOT);
    private Duration now = Duration.ZERO;

    @Test
    void aUpsThatFallsSilentOnBatteryIsLowAfterFifteenSecondsAndForAnHour() {
        after(0, "OB");

        assertThat(after(5, "").status()).isEqualTo(UpsStatus.BATTERY);
        assertThat(after(14, "").status()).isEqualTo(UpsStatus.BATTERY);
        assertThat(after(1, "")).satisfies(low -> {
            assertThat(low.status()).isEqualTo(UpsStatus.LOW);
            assertThat(low.problem()).contains("does not answer", "was on battery");
        });
        assertThat(after(3600, "").status()).isEqualTo(UpsStatus.SILENT);
    }

    @Test
    void oneThatFallsSilentOnMainsIsOnlySilent() {
        after(0, "OB");
        after(5, "OL");
        after(5, "");

        assertThat(after(60, "").status()).isEqualTo(UpsStatus.SILENT);
    }

    @Test
    void anAnswerEndsTheSilence() {
        after(0, "OB");
        after(5, "");
        after(10, "OB");
        after(5, "");

        assertThat(after(10, "").status()).isEqualTo(UpsStatus.BATTERY);
    }

    @Test
    void aLaterProcessOfTheSameBootGoesOnWhereThisOneWas() {
        after(0, "OB");
        history = new UpsHistory(history.memory());
        after(5, "");
        assertThat(after(15, "").status()).isEqualTo(UpsStatus.LOW);

        history = new UpsHistory(history.memory());
        assertThat(after(5, "FSD OL").status()).isEqualTo(UpsStatus.LOW);
    }

    @Test
    void anOrderThatIsThereAtTheBootOnMainsIsOnlyAProblemUntilItHasGoneOnce() {
        after(0, "");

        assertThat(after(5, "FSD OL")).satisfies(old -> {
            assertThat(old.status()).isEqualTo(UpsStatus.ONLINE);
            assertThat(old.problem()).contains("FSD", "restart nut-server");
        });
        assertThat(after(5, "FSD OB").status()).as("the next outage").isEqualTo(UpsStatus.BATTERY);
        after(5, "FSD OB LB");
        assertThat(after(5, "FSD OB LB").status()).isEqualTo(UpsStatus.LOW);
        assertThat(after(5, "OL").problem()).isNull();
        assertThat(after(5, "FSD OL").status()).isEqualTo(UpsStatus.LOW);
    }

    @Test
    void anOrderAtTheBootCountsOnBattery() {
        assertThat(after(0, "FSD OB").status()).isEqualTo(UpsStatus.LOW);
    }

    @Test
    void aLowBatteryOnMainsChargesForFifteenMinutesAtMost() {
        assertThat(after(0, "OL CHRG LB").isCharging()).isTrue();
        assertThat(after(899, "OL LB").isCharging()).isTrue();

        assertThat(after(1, "OL LB")).satisfies(worn -> {
            assertThat(worn.isCharging()).isFalse();
            assertThat(worn.problem()).contains("little charge");
        });
    }

    @ParameterizedTest
    @CsvSource({"OL CHRG, 29, true", "OL CHRG, 30.0, false", "OL, 0, false"})
    void aUpsThatDropsItsFlagAtOnceIsJudgedByItsCharge(String flags, String charge, boolean isCharging) {
        assertThat(UpsReading.parse("battery.charge: " + charge + "\nups.status: " + flags)
                        .isCharging())
                .isEqualTo(isCharging);
    }

    private UpsReading after(int seconds, String flags) {
        now = now.plusSeconds(seconds);
        return history.judge(UpsReading.parse("ups.status: " + flags), now);
    }
}
