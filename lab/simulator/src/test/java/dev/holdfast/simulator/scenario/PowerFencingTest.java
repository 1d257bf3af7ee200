package dev.holdfast.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The line of a scenario that names its fence levels. */
class PowerFencingTest {

    @Test
    void itNamesTheLevelsInTheirOrderAndWhenPowerComesBack() {
        assertThat(PowerFencing.parse("pdu, bmc, on again after 30 s"))
                .isEqualTo(new PowerFencing(List.of("pdu", "bmc"), Duration.ofSeconds(30)));
        assertThat(PowerFencing.parse("bmc")).isEqualTo(new PowerFencing(List.of("bmc"), Duration.ZERO));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ipmi", "bmc, bmc", "on again after 30 s"})
    void anythingElseIsRefusedWithAnExample(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PowerFencing.parse(text))
                .withMessageContaining("power fencing is '" + text + "'; it must name bmc, pdu or both");
    }
}
